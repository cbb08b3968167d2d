"""A client sends the headers of a write to its agent, and sends the body only after its token was deleted.

Expected: the write is denied. The agent used to check the token only before it read the body.
"""

import json
import socket

import pytest


@pytest.mark.parametrize(
    "path, body", [("check/update/service:web", {"Status": "passing"}), ("token/default", {"Token": "forged"})]
)
def test_token_is_deleted_during_an_upload(acl_agent, path, body):
    token = acl_agent.create_token('service "web" { policy = "write" } agent_prefix "" { policy = "write" }')
    acl_agent.manage("PUT", "/v1/agent/service/register", {"Name": "web", "Check": {"TTL": "10m"}})
    content = json.dumps(body).encode().ljust(14_000)
    with socket.create_connection((acl_agent.address, 8500), timeout=30) as connection:
        connection.sendall(
            f"PUT /v1/agent/{path} HTTP/1.1\r\nHost: agent\r\nX-Consul-Token: {token['SecretID']}\r\n"
            f"Expect: 100-continue\r\nContent-Length: {len(content)}\r\n\r\n".encode()
        )
        lines = connection.makefile("rb")
        assert b" 100 " in lines.readline() + lines.readline(), "the agent has begun to read the body"
        acl_agent.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
        connection.sendall(content)
        assert b" 403 " in lines.readline()
