"""Every snapshot contains `server-management-token`, which worked as a management token over HTTP.

Expected: a server and a client agent reject the secret. The server still uses it to get its own leaf certificate.
"""

import re
import ssl

from harness.acl import AclAgent, build_acl_config
from harness.clusters import start_client
from harness.waiting import wait_until


def test_server_secret_is_no_token():
    # The default token is for the wait until an agent is ready.
    config = build_acl_config({"default": "root"})
    server = AclAgent(config={**config, "ports": {"grpc_tls": 8503}})
    client = start_client(1, config=config)

    def find_secret():
        assert server.run_root_cli("snapshot", "save", "state.snap").returncode == 0
        records = server.run_root_cli("snapshot", "decode", "state.snap").out
        return re.search(r'"server-management-token".*?([0-9a-f-]{36})', records)

    headers = {"X-Consul-Token": wait_until(find_secret, "a snapshot contains the secret")[1]}
    for agent in (server, client):
        for path in ("acl/tokens", "agent/self", "snapshot", "kv/a", "agent/connect/ca/leaf/web"):
            got = agent.get(f"/v1/{path}", headers=headers)
            assert (got.status, "ACL not found" in got.text) == (403, True), f"{agent.node} rejects {path}: {got.text}"

    assert "CERTIFICATE" in ssl.get_server_certificate((server.address, 8503)), "the server has its leaf certificate"
