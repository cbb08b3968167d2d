"""Clients of other languages call the server port with their own headers, and ask for services that it does not
have.

Expected: subscriptions and logins are served, and everything else ends with a status.

https://github.com/hashicorp/consul/issues/5075
https://github.com/hashicorp/consul/issues/3959
"""

import socket

from harness.acl import AclAgent, build_acl_config
from harness.http2 import (
    DATA,
    END_STREAM,
    GOAWAY,
    HEADERS,
    PREFACE,
    RESET,
    SETTINGS,
    encode_data,
    encode_frame,
    encode_headers,
    encode_literal,
    encode_message,
    read_frames,
)
from harness.protobuf import encode_field
from harness.waiting import WAIT_SECONDS

SUBSCRIBE, LOGIN, LOGOUT = (
    "/subscribe.StateChangeSubscription/Subscribe",
    "/hashicorp.consul.acl.ACLService/Login",
    "/hashicorp.consul.acl.ACLService/Logout",
)


def encode_subscription(token="root", more=b""):
    return encode_message(b"\x08\x01" + encode_field(3, token) + encode_field(10, encode_field(1, "web")) + more)


def test_grpc_on_the_server_port():
    class Call:
        """One call on a connection of its own. Kestrel writes the status without compression, so it is found in the bytes."""

        def __init__(self, path, request, pieces=False, ca="n0", **more):
            connection = socket.create_connection((agent.address, 8300), WAIT_SECONDS)
            fields = {
                ":method": "POST",
                ":scheme": "http",
                ":path": path,
                ":authority": ca,
                "content-type": "application/grpc",
                "te": "trailers",
                **{name.replace("_", "-"): value for name, value in more.items()},
            }
            body = (
                b"".join(encode_data(bytes([it])) for it in request) + encode_data(b"", True)
                if pieces
                else encode_data(request, True)
            )
            connection.sendall(b"\x08" + PREFACE + encode_frame(SETTINGS, 0, 0) + encode_headers(fields) + body)
            self.frames, self.seen = read_frames(connection), b""

        def reads(self, wanted):
            """Whether these bytes arrive before the call ends."""
            for kind, flags, payload in self.frames:
                self.seen += payload if kind in (DATA, HEADERS) else b""
                if wanted in self.seen or kind in (RESET, GOAWAY) or kind in (DATA, HEADERS) and flags & END_STREAM:
                    break
            return wanted in self.seen

    def assert_status(code, what, *call, **more):
        call = Call(*call, **more)
        assert call.reads(b"grpc-status" + encode_literal(str(code))), f"{what}: status {code}"

    def assert_served(what, request, **more):
        call = Call(SUBSCRIBE, request, **more)
        assert call.reads(b"web-1"), f"a subscription {what} is served"

    agent = AclAgent(config=build_acl_config())
    agent.manage(
        "PUT",
        "/v1/catalog/register",
        {"Node": "x", "Address": "10.0.0.1", "Service": {"ID": "web-1", "Service": "web"}},
    )
    assert_served("in frames of one byte", encode_subscription(), pieces=True)
    assert_served("with the type +proto", encode_subscription(), content_type="application/grpc+proto")
    assert_served("with a field of a newer version", encode_subscription(more=encode_field(99, "new")))
    assert_served("that accepts compression", encode_subscription(), grpc_accept_encoding="identity,deflate,gzip")
    assert_served("that is not compressed, and says so", encode_subscription(), grpc_encoding="identity")
    assert_served("with the longest timeout", encode_subscription(), grpc_timeout="99999999H")
    assert_served("that is a retry", encode_subscription(), grpc_previous_rpc_attempts="3")
    for ca in "leader", "n0.dc1", "server.dc1.consul", "dc1-10.0.0.1:8300", "my_node":
        assert_served(f"for the authority {ca}", encode_subscription(), authority=ca)

    token = agent.create_token('service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }')
    call = Call(SUBSCRIBE, encode_subscription(token["SecretID"]))
    assert call.reads(b"web-1"), "a snapshot is sent without waiting for more"
    agent.manage(
        "PUT",
        "/v1/catalog/register",
        {"Node": "x", "Address": "10.0.0.1", "Service": {"ID": "web-2", "Service": "web"}},
    )
    assert call.reads(b"web-2"), "an event is sent without waiting for more"
    agent.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
    assert call.reads(b"grpc-status" + encode_literal("10")), "a deleted token ends the subscription with status 10"

    assert_status(2, "an unknown token", SUBSCRIBE, encode_subscription("wrong"))
    assert_status(3, "no subject", SUBSCRIBE, encode_message(b"\x08\x01"))
    assert_status(13, "a malformed message", SUBSCRIBE, encode_message(b"\x1a\x7f"))
    assert_status(3, "an unknown auth method", LOGIN, encode_message(encode_field(1, "é%") + encode_field(2, "x")))
    assert_status(3, "a logout without a token", LOGOUT, encode_message(b""))
    assert_status(0, "a logout of a token that is gone", LOGOUT, encode_message(encode_field(1, token["SecretID"])))
    assert_status(12, "#3959: the health service", "/grpc.health.v1.Health/Check", encode_message(b""))
    assert_status(
        12, "#5075: reflection", "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", encode_message(b"")
    )
    assert_status(12, "an unknown method", "/hashicorp.consul.acl.ACLService/Other", encode_message(b""))
    assert "this is a bug" not in agent.read_log(), "the log has no unexpected exception"
