"""https://github.com/hashicorp/consul/issues/5075 , https://github.com/hashicorp/consul/issues/3959
Clients of other languages call the server port with their own headers, and ask for services that it does not have.
Expected: subscriptions and logins are served, and everything else ends with a status.
"""

from acl import *
from http2 import *

SUBSCRIBE, LOGIN, LOGOUT = (
    "/subscribe.StateChangeSubscription/Subscribe",
    "/hashicorp.consul.acl.ACLService/Login",
    "/hashicorp.consul.acl.ACLService/Logout",
)


class Call:
    """One call on a connection of its own. Kestrel writes the status without compression, so it is found in the bytes."""

    def __init__(self, path, request, pieces=False, authority="n0", **more):
        connection = socket.create_connection((a.host, 8300), WAIT_MAX)
        fields = {
            ":method": "POST",
            ":scheme": "http",
            ":path": path,
            ":authority": authority,
            "content-type": "application/grpc",
            "te": "trailers",
            **{name.replace("_", "-"): value for name, value in more.items()},
        }
        body = b"".join(data(bytes([it])) for it in request) + data(b"", True) if pieces else data(request, True)
        connection.sendall(b"\x08" + PREFACE + frame(SETTINGS, 0, 0) + headers(fields) + body)
        self.frames, self.seen = frames(connection), b""

    def reads(self, wanted):
        """Whether these bytes arrive before the call ends."""
        for kind, flags, payload in self.frames:
            self.seen += payload if kind in (DATA, HEADERS) else b""
            if wanted in self.seen or kind in (RESET, GOAWAY) or kind in (DATA, HEADERS) and flags & END_STREAM:
                break
        return wanted in self.seen


def subscription(token="root", more=b""):
    return message(b"\x08\x01" + text_field(3, token) + text_field(10, text_field(1, "web")) + more)


def ends(code, what, *call, **more):
    call = Call(*call, **more)
    check(call.reads(b"grpc-status" + literal(str(code))), f"{what}: status {code}", call.seen)


def serves(what, request, **more):
    call = Call(SUBSCRIBE, request, **more)
    check(call.reads(b"web-1"), f"a subscription {what} is served", call.seen)


a = AclAgent(config=acl_config())
a.manage(
    "PUT", "/v1/catalog/register", {"Node": "x", "Address": "10.0.0.1", "Service": {"ID": "web-1", "Service": "web"}}
)
serves("in frames of one byte", subscription(), pieces=True)
serves("with the type +proto", subscription(), content_type="application/grpc+proto")
serves("with a field of a newer version", subscription(more=text_field(99, "new")))
serves("that accepts compression", subscription(), grpc_accept_encoding="identity,deflate,gzip")
serves("that is not compressed, and says so", subscription(), grpc_encoding="identity")
serves("with the longest timeout", subscription(), grpc_timeout="99999999H")
serves("that is a retry", subscription(), grpc_previous_rpc_attempts="3")
for authority in "leader", "n0.dc1", "server.dc1.consul", "dc1-10.0.0.1:8300", "my_node":
    serves(f"for the authority {authority}", subscription(), authority=authority)

token = a.token('service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }')
call = Call(SUBSCRIBE, subscription(token["SecretID"]))
check(call.reads(b"web-1"), "a snapshot is sent without waiting for more", call.seen)
a.manage(
    "PUT", "/v1/catalog/register", {"Node": "x", "Address": "10.0.0.1", "Service": {"ID": "web-2", "Service": "web"}}
)
check(call.reads(b"web-2"), "so is an event", call.seen)
a.manage("DELETE", f"/v1/acl/token/{token['AccessorID']}")
check(call.reads(b"grpc-status" + literal("10")), "a deleted token ends the subscription with status 10", call.seen)

ends(2, "an unknown token", SUBSCRIBE, subscription("wrong"))
ends(3, "no subject", SUBSCRIBE, message(b"\x08\x01"))
ends(13, "a malformed message", SUBSCRIBE, message(b"\x1a\x7f"))
ends(3, "an unknown auth method", LOGIN, message(text_field(1, "é%") + text_field(2, "x")))
ends(3, "a logout without a token", LOGOUT, message(b""))
ends(0, "a logout of a token that is gone", LOGOUT, message(text_field(1, token["SecretID"])))
ends(12, "3959: the health service", "/grpc.health.v1.Health/Check", message(b""))
ends(12, "5075: reflection", "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", message(b""))
ends(12, "an unknown method", "/hashicorp.consul.acl.ACLService/Other", message(b""))
check("this is a bug" not in a.output(), "the log has no unexpected exception", a.output()[-1500:])
done()
