"""A client in dc2 uses a local token for dc1, where the anonymous token may read services and nodes.

Expected, as in Consul: each request is anonymous in dc1. If dc1 got the secret, it would respond with "ACL not found".
"""

import socket

from harness import http2
from harness.acl import READ_ALL, ROOT_TOKEN, AclAgent, build_acl_config, build_token_header
from harness.protobuf import encode_field
from harness.waiting import WAIT_SECONDS, wait_until

ANONYMOUS = "/v1/acl/token/00000000-0000-0000-0000-000000000002"
GRPC_CONNECTION = b"\x08PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"


def subscribe(server, secret):
    """Subscribes to db in dc1 as Consul's client agents do. Returns the first message, or the closing headers."""
    headers = {
        ":method": "POST",
        ":scheme": "http",
        ":path": "/subscribe.StateChangeSubscription/Subscribe",
        ":authority": "server",
        "content-type": "application/grpc",
        "te": "trailers",
    }
    request = b"\x08\x01" + encode_field(2, b"db") + encode_field(3, secret.encode()) + encode_field(5, b"dc1")
    with socket.create_connection((server.address, 8300), WAIT_SECONDS) as connection:
        connection.sendall(
            GRPC_CONNECTION
            + http2.encode_frame(http2.SETTINGS, 0, 0)
            + http2.encode_headers(headers)
            + http2.encode_data(http2.encode_message(request), ends=True)
        )
        return next(
            payload
            for kind, flags, payload in http2.read_frames(connection)
            if kind == http2.DATA or (kind == http2.HEADERS and flags & 1)
        )


def test_local_token_stays_in_its_datacenter():
    primary = AclAgent(config={**build_acl_config(), "primary_datacenter": "dc1"})
    primary.manage("PUT", ANONYMOUS, {"Policies": [{"ID": primary.create_policy(READ_ALL)["ID"]}]})
    primary.manage("PUT", "/v1/catalog/register", {"Node": "far", "Address": "10.0.0.1", "Service": {"Service": "db"}})
    replicating = build_acl_config({"replication": ROOT_TOKEN}, enable_token_replication=True)
    federation = {"datacenter": "dc2", "primary_datacenter": "dc1", "retry_join_wan": [primary.address]}
    secondary = AclAgent(host=1, config={**replicating, **federation})
    body = {"Local": True, "Policies": [{"Name": "global-management"}]}
    token = wait_until(
        lambda: secondary.manage("PUT", "/v1/acl/token", body), "dc2 has the policy", retry_on=AssertionError
    )
    local = build_token_header(token)

    assert b"10.0.0.1" in subscribe(secondary, token["SecretID"])
    for path in "/v1/snapshot?dc=dc1", "/v1/operator/usage?global":
        assert "Permission denied" in secondary.get(path, headers=local).text, path

    for name, fields in {"plain": {}, "own-token": {"Token": token["SecretID"]}}.items():
        service = {"Service": "db", "Failover": {"Datacenters": ["dc1"]}}
        secondary.manage("POST", "/v1/query", {"Name": name, "Service": service, **fields})
        assert "10.0.0.1" in secondary.get(f"/v1/query/{name}/execute", headers=local).text, f"{name} fails over"
