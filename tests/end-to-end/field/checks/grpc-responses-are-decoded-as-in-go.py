"""https://github.com/grpc/grpc-rust/issues/2365 , https://github.com/fullstorydev/grpcurl/issues/271 , https://github.com/apple/servicetalk/pull/1132 ,
https://github.com/protobuf-net/protobuf-net.Grpc/issues/16
A proxy answers instead of the service, or the answer is more than the usual two bytes. Expected: what Consul 1.7.3 reports.
"""

# full: CI covers the usual responses with checks/grpc-health.py.
from http2 import *

HOST = address(1)
ANSWERS = {
    "redirect": (
        headers({":status": "307", "location": f"http://{HOST}:9001/grpc.health.v1.Health/Check"}, True),
        "critical",
        "307",
    ),
    "gateway": (headers({":status": "502", "content-type": "text/html"}) + data(b"<html>", True), "critical", "502"),
    "no-route": (headers({":status": "404"}, True), "critical", "404"),
    "no-type": (headers({":status": "200"}) + data(SERVING) + OK, "critical", "content-type"),
    "cut": (reply(b"\0\0\0\0\x09\x08\x01"), "critical", "rpc error"),
    "last-counts": (reply(message(b"\x08\x01\x08\x02")), "critical", ""),
    "two-messages": (reply(SERVING + message(b"\x08\x02")), "critical", ""),
    "other-field-first": (reply(message(text_field(2, "v2") + b"\x08\x01")), "passing", ""),
    "long": (reply(message(b"\x08\x01" + text_field(2, "v" * 2000))), "passing", ""),
}
grpc_server(lambda _, body: ANSWERS[body[7:].decode()][0], (HOST, 9000))
grpc_server(lambda *_: reply(SERVING), (HOST, 9001))
a = Agent()
seen = results(a, {**{name: {"GRPC": f"{HOST}:9000/{name}"} for name in ANSWERS}, "space": {"GRPC": "a b:90"}})
for name, (_, status, words) in ANSWERS.items():
    check(
        seen[name][0] == status and words in seen[name][1].replace(HOST, ""), f"{name} is {status}: {words}", seen[name]
    )
check(
    seen["space"][1].startswith("rpc error: code = Unavailable") and "this is a bug" not in a.output(),
    "a malformed host is no bug of the agent",
    seen["space"],
)
done()
