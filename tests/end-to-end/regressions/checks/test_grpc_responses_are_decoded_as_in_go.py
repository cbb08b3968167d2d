"""A proxy responds instead of the service, or the response is longer than the usual two bytes.

Expected: the check reports what Consul 1.7.3 reports.

https://github.com/grpc/grpc-rust/issues/2365
https://github.com/fullstorydev/grpcurl/issues/271
https://github.com/apple/servicetalk/pull/1132
https://github.com/protobuf-net/protobuf-net.Grpc/issues/16
"""

import pytest

from harness.agents import Agent
from harness.hosts import get_address
from harness.http2 import OK_TRAILERS, SERVING, encode_data, encode_headers, encode_message, encode_reply, serve_grpc
from harness.protobuf import encode_field
from regressions.checks.results import run_checks

HOST = get_address(1)
RESPONSES = {
    "redirect": (
        encode_headers({":status": "307", "location": f"http://{HOST}:9001/grpc.health.v1.Health/Check"}, True),
        "critical",
        "307",
    ),
    "gateway": (
        encode_headers({":status": "502", "content-type": "text/html"}) + encode_data(b"<html>", True),
        "critical",
        "502",
    ),
    "no-route": (encode_headers({":status": "404"}, True), "critical", "404"),
    "no-type": (encode_headers({":status": "200"}) + encode_data(SERVING) + OK_TRAILERS, "critical", "content-type"),
    "cut": (encode_reply(b"\0\0\0\0\x09\x08\x01"), "critical", "rpc error"),
    "last-counts": (encode_reply(encode_message(b"\x08\x01\x08\x02")), "critical", ""),
    "two-messages": (encode_reply(SERVING + encode_message(b"\x08\x02")), "critical", ""),
    "other-field-first": (encode_reply(encode_message(encode_field(2, "v2") + b"\x08\x01")), "passing", ""),
    "long": (encode_reply(encode_message(b"\x08\x01" + encode_field(2, "v" * 2000))), "passing", ""),
}


@pytest.mark.full(reason="CI covers the usual responses with checks/test_grpc_health.py")
def test_grpc_responses_are_decoded_as_in_go():
    serve_grpc(lambda _, body: RESPONSES[body[7:].decode()][0], (HOST, 9000))
    serve_grpc(lambda *_: encode_reply(SERVING), (HOST, 9001))
    agent = Agent()
    seen = run_checks(
        agent, {**{name: {"GRPC": f"{HOST}:9000/{name}"} for name in RESPONSES}, "space": {"GRPC": "a b:90"}}
    )
    for name, (_, status, words) in RESPONSES.items():
        assert seen[name][0] == status and words in seen[name][1].replace(HOST, ""), (
            f"{name} is {status}: {words}: {seen[name]}"
        )
    assert seen["space"][1].startswith("rpc error: code = Unavailable") and "this is a bug" not in agent.read_log(), (
        f"a malformed host is no bug of the agent: {seen['space']}"
    )
