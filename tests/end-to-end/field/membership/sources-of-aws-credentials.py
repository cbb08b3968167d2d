"""https://github.com/hashicorp/consul/pull/2459 , https://github.com/hashicorp/go-discover/issues/61 , https://github.com/aws/aws-sdk-net/issues/1029 ,
https://github.com/aws/aws-sdk-go/issues/1226
Machines, containers and pods have their credentials in different places. Expected: the key that AWS's own programs take.
"""

from aws import *

signs("MACHINE", "2459: the role of the machine")
signs(
    "MACHINE",
    "also with a profile that has only settings",
    config="[default]\nregion = eu-west-1\ncli_pager=\ns3 =\n  max_concurrent_requests = 20\n",
)
signs("MACHINE", "also without a home folder", HOME="/nonexistent")
signs("MACHINE", "1226: also with a proxy for other addresses", HTTP_PROXY=f"http://{address()}:9", NO_PROXY=address())
signs(
    "CONTAINER",
    "61: the role of a container",
    files={"token": "pod"},
    AWS_CONTAINER_CREDENTIALS_FULL_URI=f"{URL}/container",
    AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE="~/token",
)
signs("ENV", "variables come before files", profile("default"), AWS_ACCESS_KEY_ID="ENV", AWS_SECRET_ACCESS_KEY="s")
signs("FILE", "a file with Windows line ends", profile("default").replace("\n", "\r\n"))
signs(
    "FILE",
    "a named profile in another file",
    files={"other": profile("profile p")},
    AWS_PROFILE="p",
    AWS_CONFIG_FILE="~/other",
)
signs(None, "a named profile that is missing is an error", AWS_PROFILE="p")
signs(
    "PROGRAM",
    "a program's keys",
    config="""[default]\ncredential_process = echo '{"Version":1,"AccessKeyId":"PROGRAM","SecretAccessKey":"s"}'\n""",
)
signs(
    "ROLE",
    "1029: a role whose source is the machine",
    config=f"[default]\nrole_arn = {ROLE}\ncredential_source = Ec2InstanceMetadata\n",
)
signs(
    "ROLE",
    "a role whose source is a profile",
    profile("default"),
    f"[profile p]\nrole_arn = {ROLE}\nsource_profile = default\n",
    AWS_PROFILE="p",
)
signs("ROLE", "a web identity", files={"token": "a.b.c"}, AWS_WEB_IDENTITY_TOKEN_FILE="~/token", AWS_ROLE_ARN=ROLE)
done()
