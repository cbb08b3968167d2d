"""Teams and JWT logins on an agent with ACLs."""

import base64
import json
import subprocess

from harness.files import make_directory


def create_team(agent, name, *flags):
    """Runs `team create`, and returns the token of a new administrator."""
    result = agent.run_root_cli("team", "create", name, *flags)
    assert result.returncode == 0, result.err
    return agent.manage("PUT", "/v1/acl/token", {"Description": "alice", "Roles": [{"Name": f"team-{name}-admin"}]})


class JwtIssuer:
    """Creates the auth method `ci`, whose logins get global tokens with a role."""

    def __init__(self, agent, role):
        self.key = f"{make_directory()}/key"
        _run_openssl("genrsa", "-out", self.key, "2048")
        config = {"JWTValidationPubKeys": [_run_openssl("rsa", "-in", self.key, "-pubout").decode()]}
        method = {"Name": "ci", "Type": "jwt", "TokenLocality": "global", "MaxTokenTTL": "1h", "Config": config}
        agent.manage("PUT", "/v1/acl/auth-method", method)
        agent.manage("PUT", "/v1/acl/binding-rule", {"AuthMethod": "ci", "BindType": "role", "BindName": role})

    def log_in(self, agent, subject):
        parts = ({"alg": "RS256"}, {"nbf": 1, "exp": 4_000_000_000, "sub": subject})
        signed = b".".join(_encode(json.dumps(it).encode()) for it in parts)
        jwt = signed + b"." + _encode(_run_openssl("dgst", "-sha256", "-sign", self.key, input=signed))
        login = {"AuthMethod": "ci", "BearerToken": jwt.decode()}
        return agent.request("POST", "/v1/acl/login", login).require_ok().json


def _run_openssl(*arguments, input=b""):
    return subprocess.run(["openssl", *arguments], input=input, capture_output=True, check=True).stdout


def _encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=")
