"""Machines, containers and pods have their credentials in different places.

Expected: the key that AWS's own programs take.

https://github.com/hashicorp/consul/pull/2459
https://github.com/hashicorp/go-discover/issues/61
https://github.com/aws/aws-sdk-net/issues/1029
https://github.com/aws/aws-sdk-go/issues/1226
"""

from harness.hosts import get_address
from regressions.membership.aws import ROLE, URL, FakeAws, build_profile


def test_sources_of_aws_credentials():
    aws = FakeAws()

    aws.assert_login_key("MACHINE", "#2459: the instance's role is used")
    aws.assert_login_key(
        "MACHINE",
        "the instance's role is used with a profile that has only settings",
        config="[default]\nregion = eu-west-1\ncli_pager=\ns3 =\n  max_concurrent_requests = 20\n",
    )
    aws.assert_login_key("MACHINE", "the instance's role is used without a home directory", HOME="/nonexistent")
    aws.assert_login_key(
        "MACHINE",
        "#1226: the instance's role is used with a proxy for other addresses",
        HTTP_PROXY=f"http://{get_address()}:9",
        NO_PROXY=get_address(),
    )
    aws.assert_login_key(
        "CONTAINER",
        "#61: the role of a container is used",
        files={"token": "pod"},
        AWS_CONTAINER_CREDENTIALS_FULL_URI=f"{URL}/container",
        AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE="~/token",
    )
    aws.assert_login_key(
        "ENV",
        "variables come before files",
        build_profile("default"),
        AWS_ACCESS_KEY_ID="ENV",
        AWS_SECRET_ACCESS_KEY="s",
    )
    aws.assert_login_key(
        "FILE", "a file with Windows line endings is read", build_profile("default").replace("\n", "\r\n")
    )
    aws.assert_login_key(
        "FILE",
        "a named profile in another file is read",
        files={"other": build_profile("profile p")},
        AWS_PROFILE="p",
        AWS_CONFIG_FILE="~/other",
    )
    aws.assert_login_key(None, "a named profile that is missing is an error", AWS_PROFILE="p")
    aws.assert_login_key(
        "PROGRAM",
        "the keys from a program are used",
        config="""[default]\ncredential_process = echo '{"Version":1,"AccessKeyId":"PROGRAM","SecretAccessKey":"s"}'\n""",
    )
    aws.assert_login_key(
        None, "a program that prints no keys is an error", config="[default]\ncredential_process = true"
    )
    aws.assert_login_key(
        "ROLE",
        "a role can have a program as its source",
        """[p]\ncredential_process = echo '{"Version":1,"AccessKeyId":"A","SecretAccessKey":"s","SessionToken":"t"}'""",
        f"[default]\nrole_arn = {ROLE}\nsource_profile = p\n",
    )
    aws.assert_login_key(
        "ROLE",
        "#1029: a role can have the instance as its source",
        config=f"[default]\nrole_arn = {ROLE}\ncredential_source = Ec2InstanceMetadata\n",
    )
    aws.assert_login_key(
        "ROLE",
        "a role can have a profile as its source",
        build_profile("default"),
        f"[profile p]\nrole_arn = {ROLE}\nsource_profile = default\n",
        AWS_PROFILE="p",
    )
    aws.assert_login_key(
        "ROLE",
        "a web identity assumes its role",
        files={"token": "a.b.c"},
        AWS_WEB_IDENTITY_TOKEN_FILE="~/token",
        AWS_ROLE_ARN=ROLE,
    )
