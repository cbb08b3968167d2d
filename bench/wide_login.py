"""The login operation of wide.py."""

import base64
import json
import subprocess
import time
from pathlib import Path

from wide_cluster import MANAGEMENT, Cluster


def log_in_and_out(c: Cluster) -> bytes:
    request = {"AuthMethod": "jobs", "BearerToken": c.once("jwt", lambda: create_auth_method(c))}
    token = c.call("POST", "/v1/acl/login", request)
    c.call("POST", "/v1/acl/logout", token=json.loads(token)["SecretID"])
    return token


def create_auth_method(c: Cluster) -> str:
    """Returns a JWT that the auth method accepts."""
    key = Path(c.root, "jwt.key")
    key.write_bytes(run_openssl("genrsa", "2048"))
    config = {"JWTValidationPubKeys": [run_openssl("rsa", "-in", str(key), "-pubout").decode()]}
    c.call("PUT", "/v1/acl/auth-method", {"Name": "jobs", "Type": "jwt", "Config": config}, token=MANAGEMENT)
    rule = {"AuthMethod": "jobs", "BindType": "service", "BindName": "job"}
    c.call("PUT", "/v1/acl/binding-rule", rule, token=MANAGEMENT)
    claims = {"sub": "job", "iat": int(time.time()), "exp": int(time.time()) + 3600}
    signed = b".".join(encode(json.dumps(part).encode()) for part in ({"alg": "RS256"}, claims))
    return (signed + b"." + encode(run_openssl("dgst", "-sha256", "-sign", str(key), stdin=signed))).decode()


def run_openssl(*arguments: str, stdin: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *arguments], input=stdin, capture_output=True, check=True).stdout


def encode(value: bytes) -> bytes:
    return base64.urlsafe_b64encode(value).rstrip(b"=")
