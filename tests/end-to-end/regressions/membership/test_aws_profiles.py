"""The SDK for .NET rejects or skips profiles that the AWS command reads.

Expected: the key that botocore takes, and never another identity without a word.

https://github.com/aws/aws-sdk-net/issues/1029
"""

import pytest

from regressions.membership.aws import ROLE, FakeAws, build_profile


@pytest.mark.full(reason="CI covers the usual profiles with membership/test_sources_of_aws_credentials.py")
def test_aws_profiles():
    aws = FakeAws()

    aws.assert_login_key(
        "ROLE",
        "a role can have its own profile as its source",
        build_profile("default"),
        f"[default]\nrole_arn = {ROLE}\nsource_profile = default\n",
    )
    aws.assert_login_key(
        "FILE",
        "a setting that the SDK does not know hides no keys",
        build_profile("default"),
        "[default]\nretry_mode = foo\n",
    )
    aws.assert_login_key(
        "FILE", "a comment after the name of a profile is ignored", build_profile("default").replace("]", "] # mine")
    )
    aws.assert_login_key(
        "FILE",
        "~/.aws/config is read if only the file of credentials has moved",
        config=build_profile("profile p"),
        files={"keys/file": build_profile("other")},
        AWS_PROFILE="p",
        AWS_SHARED_CREDENTIALS_FILE="~/keys/file",
    )
    aws.assert_login_key(
        "ROLE",
        "a role in the config file works if only the credentials file has moved",
        config=f"[profile p]\nrole_arn = {ROLE}\nsource_profile = q\n",
        files={"keys/file": build_profile("q")},
        AWS_PROFILE="p",
        AWS_SHARED_CREDENTIALS_FILE="~/keys/file",
    )
    del aws.metadata["meta-data/iam/info"]
    aws.assert_login_key(
        "ROLE",
        "a line that the SDK rejects does not stop its client of STS",
        build_profile("default").replace("]", "] # mine"),
        f"[profile p]\nrole_arn = {ROLE}\nsource_profile = default\n",
        AWS_PROFILE="p",
    )
    aws.assert_login_key(
        "MACHINE", "a setting with a colon does not hide the role of the host", config="[default]\nregion: eu-west-1\n"
    )
    aws.assert_login_key("MACHINE", "a proxy of the metadata service that serves only credentials works")
