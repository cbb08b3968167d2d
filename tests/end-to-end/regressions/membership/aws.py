"""Fakes of the AWS services that issue credentials. Each access key is named after its source."""

import base64
import json
import os
import re
import subprocess

from harness.files import get_binary, make_directory, write_file
from harness.hosts import get_address
from harness.waiting import WAIT_SECONDS
from harness.web import serve_http

URL = f"http://{get_address()}:8500"
ROLE = "arn:aws:iam::123456789012:role/r"
ROLE_CREDENTIALS = (
    "<Credentials><AccessKeyId>ROLE</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>"
    "<Expiration>2099-01-01T00:00:00Z</Expiration></Credentials>"
)


class FakeAws:
    """Serves the instance metadata, a container's credentials, STS, and the agent's login endpoint."""

    def __init__(self):
        self.login_key = None
        self.metadata = {
            "api/token": "token",
            "meta-data/iam/info": {"Code": "Success"},
            "meta-data/iam/security-credentials": "role",
            "meta-data/iam/security-credentials/role": build_credentials("MACHINE"),
        }
        serve_http(self.respond, (get_address(), 8500))

    def respond(self, request):
        if request.path.startswith("/v1/acl/login"):
            headers = json.loads(json.loads(request.body)["BearerToken"])["iam_request_headers"]
            self.login_key = re.search(r"Credential=(\w+)", base64.b64decode(headers).decode())[1]
            return 200, {"SecretID": "x"}
        if request.path == "/container":
            return (200, build_credentials("CONTAINER")) if request.headers["Authorization"] == "pod" else (401, "")
        if request.path.startswith("/latest/"):
            path = request.path.removeprefix("/latest/").rstrip("/")
            return (200, self.metadata[path]) if path in self.metadata else (404, "")
        action = re.search(r"Action=(\w+)", request.body.decode())[1]
        return 200, f"<{action}Response><{action}Result>{ROLE_CREDENTIALS}</{action}Result></{action}Response>"

    def assert_login_key(self, expected, what, credentials=None, config=None, files=None, **variables):
        """Checks which key `login` signs with. The files are in the home directory, which is `~` in the variables."""
        home = make_directory()
        for name, text in {".aws/credentials": credentials, ".aws/config": config, **(files or {})}.items():
            if text is not None:
                write_file(f"{home}/{name}", text)
        env = {
            "HOME": home,
            "PATH": os.environ["PATH"],
            "CONSUL_HTTP_ADDR": URL,
            "AWS_EC2_METADATA_SERVICE_ENDPOINT": URL,
            **{name: value.replace("~", home) for name, value in variables.items()},
        }
        flags = ["-method", "aws", "-aws-auto-bearer-token", "-aws-sts-endpoint", URL]
        command = [get_binary(), "login", *flags, "-token-sink-file", f"{home}/sink"]
        self.login_key = None
        result = subprocess.run(command, env=env, capture_output=True, text=True, timeout=WAIT_SECONDS)
        assert self.login_key == expected, f"{what}: {self.login_key or result.stderr}"


def build_credentials(name):
    return {
        "Code": "Success",
        "AccessKeyId": name,
        "SecretAccessKey": "s",
        "Token": "t",
        "Expiration": "2099-01-01T00:00:00Z",
    }


def build_profile(name):
    return f"[{name}]\naws_access_key_id = FILE\naws_secret_access_key = s\n"
