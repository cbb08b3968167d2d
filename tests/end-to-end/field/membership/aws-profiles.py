"""https://github.com/aws/aws-sdk-net/issues/1029
The SDK for .NET refuses or skips profiles that the AWS command reads. Expected: the key that botocore takes, and never another identity without a word.
"""

# full: CI covers the usual profiles with membership/sources-of-aws-credentials.py.
from aws import *

signs(
    "ROLE",
    "a role whose source is its own profile",
    profile("default"),
    f"[default]\nrole_arn = {ROLE}\nsource_profile = default\n",
)
signs("FILE", "a setting that the SDK does not know hides no keys", profile("default"), "[default]\nretry_mode = foo\n")
signs("FILE", "a comment after the name of a profile", profile("default").replace("]", "] # mine"))
signs(
    "FILE",
    "~/.aws/config is read if only the file of credentials has moved",
    config=profile("profile p"),
    files={"keys/file": profile("other")},
    AWS_PROFILE="p",
    AWS_SHARED_CREDENTIALS_FILE="~/keys/file",
)
signs(
    "ROLE",
    "and so is its role",
    config=f"[profile p]\nrole_arn = {ROLE}\nsource_profile = q\n",
    files={"keys/file": profile("q")},
    AWS_PROFILE="p",
    AWS_SHARED_CREDENTIALS_FILE="~/keys/file",
)
del METADATA["meta-data/iam/info"]
signs(
    "ROLE",
    "a line that the SDK refuses does not stop its client of STS",
    profile("default").replace("]", "] # mine"),
    f"[profile p]\nrole_arn = {ROLE}\nsource_profile = default\n",
    AWS_PROFILE="p",
)
signs(
    "MACHINE", "nor does a setting with a colon hide the role of the machine", config="[default]\nregion: eu-west-1\n"
)
signs("MACHINE", "a proxy of the metadata service that serves only credentials")
done()
