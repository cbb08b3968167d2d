"""`snapshot agent` reads two directories, gets its ACL token from an auth method, takes a backup and deletes the
token again. With an interval, it retries a login that fails.
"""

import base64
import json
import os
import subprocess

import pytest

from harness.acl import AclAgent, build_acl_config
from harness.files import get_binary, make_directory, write_file
from harness.processes import Process
from harness.waiting import wait_until


def run_openssl(*arguments, input=b""):
    return subprocess.run(["openssl", *arguments], input=input, capture_output=True, check=True).stdout


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=")


@pytest.mark.full(reason="it starts an agent with ACLs for one command")
def test_snapshot_agent_logs_in():
    key, login, storage, backups = f"{make_directory()}/key", make_directory(), make_directory(), make_directory()
    run_openssl("genrsa", "-out", key, "2048")
    signed = b".".join(encode(json.dumps(it).encode()) for it in ({"alg": "RS256"}, {"nbf": 1, "exp": 4_000_000_000}))
    jwt = write_file(
        f"{make_directory()}/token", signed + b"." + encode(run_openssl("dgst", "-sha256", "-sign", key, input=signed))
    )

    agent = AclAgent(config=build_acl_config())
    agent.manage(
        "PUT",
        "/v1/acl/auth-method",
        {
            "Name": "pods",
            "Type": "jwt",
            "Config": {"JWTValidationPubKeys": [run_openssl("rsa", "-in", key, "-pubout").decode()]},
        },
    )
    agent.manage(
        "PUT", "/v1/acl/binding-rule", {"AuthMethod": "pods", "BindType": "policy", "BindName": "global-management"}
    )
    write_file(
        f"{login}/login.json",
        {
            "snapshot_agent": {
                "login": {"auth_method": "pods", "bearer_token_file": jwt, "meta": {"component": "snapshot-agent"}}
            }
        },
    )
    write_file(f"{storage}/storage.hcl", f'snapshot_agent {{ local_storage {{ path = "{backups}" }} }}')
    without_token = {"CONSUL_HTTP_TOKEN": ""}

    got = agent.run_cli("snapshot", "agent", "-interval=0", f"-config-dir={storage}", env=without_token)
    assert got.returncode == 1 and not os.listdir(backups), "without the login, the backup is denied"
    got = agent.run_cli(
        "snapshot", "agent", "-interval=0", f"-config-dir={login}", f"-config-dir={storage}", env=without_token
    )
    assert got.returncode == 0 and len(os.listdir(backups)) == 1, "with the login, the backup is taken"
    assert not agent.manage("GET", "/v1/acl/tokens?authmethod=pods"), "the token is deleted"

    valid = open(jwt).read()
    write_file(jwt, "not.yet.valid")
    assert agent.run_cli("snapshot", "agent", "-interval=0", f"-config-dir={login}").returncode == 1, (
        "a single backup does not retry"
    )
    flags = [f"-http-addr={agent.address}:8500", f"-config-dir={login}", f"-local-path={make_directory()}"]
    daemon = Process("snapshot-agent", [get_binary(), "snapshot", "agent", *flags]).start()
    wait_until(lambda: "will be retried" in daemon.read_log(), "a failed login is logged")
    write_file(jwt, valid)
    wait_until(lambda: "Saved and verified" in daemon.read_log(), "a later login succeeds")
