"""gRPC checks meet servers of many languages, proxies and TLS.

Expected: the status and the server's own words, as Consul 1.7.3 reports them.

https://github.com/hashicorp/consul/issues/3959
https://github.com/hashicorp/consul/issues/21360
https://github.com/hashicorp/consul/pull/7617
https://github.com/hashicorp/consul/pull/17481
https://github.com/hashicorp/consul/pull/5086
https://github.com/silas/node-consul/issues/154
https://github.com/grpc/grpc-rust/issues/963
https://github.com/grpc/grpc-dotnet/issues/955
https://github.com/hashicorp/nomad/pull/4251
"""

import ssl
import struct

from harness.agents import Agent
from harness.hosts import get_address
from harness.http2 import (
    GOAWAY,
    GRPC_HEADERS,
    OK_TRAILERS,
    RESET,
    SERVING,
    encode_data,
    encode_error,
    encode_frame,
    encode_headers,
    encode_message,
    encode_reply,
    serve_grpc,
)
from harness.pki import CA_EXTENSIONS, issue_certificate
from harness.protobuf import encode_field
from harness.waiting import wait_until
from harness.web import serve_http
from regressions.checks.results import run_checks


def test_grpc_health():
    address, requests, names = get_address(1), {}, []
    passing = {
        "": encode_reply(SERVING),
        "my.package.Service/with/slashes": encode_reply(SERVING),
        "é" * 100: encode_reply(SERVING),
        "proto": encode_reply(SERVING, **{"content-type": "application/grpc+proto"}),
        "identity": encode_reply(SERVING, **{"grpc-encoding": "identity"}),
        "bytes": encode_headers(GRPC_HEADERS) + b"".join(encode_data(bytes([it])) for it in SERVING) + OK_TRAILERS,
        "newer": encode_reply(encode_message(b"\x08\x01" + encode_field(2, "v2"))),
        "reset-after": encode_reply(SERVING) + encode_frame(RESET, 0, 1, bytes(4)),
        "draining": encode_frame(GOAWAY, 0, 0, struct.pack(">II", 1, 0)) + encode_reply(SERVING),
    }
    failing = {
        "down": (encode_reply(encode_message(b"\x08\x02")), f"gRPC {address}:9000/down serving status: NOT_SERVING"),
        "empty": (encode_reply(encode_message(b"")), f"gRPC {address}:9000/empty serving status: UNKNOWN"),
        "missing": (encode_error(5, "unknown service"), "rpc error: code = NotFound desc = unknown service"),
        "no-health": (
            encode_error(12, "unknown service grpc.health.v1.Health"),
            "rpc error: code = Unimplemented desc = unknown service grpc.health.v1.Health",
        ),
        "escaped": (
            encode_error(14, "d%C3%A9j%C3%A0 100%25 a+b %zz"),
            "rpc error: code = Unavailable desc = déjà 100% a+b %zz",
        ),
        "cancels": (encode_error(1, "bye"), "rpc error: code = Canceled desc = bye"),
        "own-deadline": (encode_error(4, "slow database"), "rpc error: code = DeadlineExceeded desc = slow database"),
        "late-error": (
            encode_headers(GRPC_HEADERS)
            + encode_data(SERVING)
            + encode_headers({"grpc-status": "13", "grpc-message": "late"}, True),
            "rpc error: code = Internal desc = late",
        ),
        "no-trailers": (encode_headers(GRPC_HEADERS) + encode_data(SERVING, True), None),
        "no-message": (encode_headers(GRPC_HEADERS) + OK_TRAILERS, None),
        "html": (encode_headers({":status": "200", "content-type": "text/html"}) + encode_data(b"<html>", True), None),
        "reset": (encode_frame(RESET, 0, 1, struct.pack(">I", 2)), None),
    }
    responses = {**passing, **{name: it[0] for name, it in failing.items()}, "silent": b""}

    def respond(block, body):
        service = next(name for name in responses if body == encode_message(encode_field(1, name) if name else b""))
        requests[service] = block
        return responses[service]

    issue_certificate("root", "root", CA_EXTENSIONS)
    issue_certificate("service", "service", "subjectAltName=DNS:service.test", "root")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("service.pem", "service.key")
    tls.set_alpn_protocols(["h2"])
    tls.sni_callback = lambda _, name, __: names.append(name)
    server = serve_grpc(respond, (address, 9000))
    serve_grpc(respond, (address, 9001), tls)
    serve_http(lambda _: (200, "HTTP/1"), (address, 9002))
    proxy = f"http://{address}:9"
    agent = Agent(
        config={"ca_file": "root.pem", "enable_agent_tls_for_checks": True},
        env={"http_proxy": proxy, "https_proxy": proxy, "no_proxy": ""},
    )
    secure = {"GRPC": f"{address}:9001", "GRPCUseTLS": True}
    targets = {f"c{number}": f"{address}:9000/{name}".rstrip("/") for number, name in enumerate(passing)}
    seen = run_checks(
        agent,
        {
            **{name: {"GRPC": target} for name, target in targets.items()},
            **{name: {"GRPC": f"{address}:9000/{name}"} for name in failing},
            "silent": {"GRPC": f"{address}:9000/silent", "Timeout": "200ms"},
            "refused": {"GRPC": f"{address}:9"},
            "no-port": {"GRPC": address},
            "http1": {"GRPC": f"{address}:9002"},
            "tls-address": secure,
            "tls-name": {**secure, "TLSServerName": "service.test"},
            "tls-skip": {**secure, "TLSSkipVerify": True},
            "tls-forgotten": {"GRPC": f"{address}:9001"},
        },
    )

    for name, target in targets.items():
        assert seen[name] == ("passing", f"gRPC check {target}: success"), (
            f"{target[:60]} passes, without the proxy of the environment"
        )
    for name, (_, output) in failing.items():
        assert seen[name][0] == "critical" and output in (None, seen[name][1]), (
            f"{name} is critical: {output}: {seen[name]}"
        )
    assert b"Consul Health Check" in requests[""], "the user agent is that of checks"
    assert seen["silent"] == ("critical", "rpc error: code = DeadlineExceeded desc = context deadline exceeded"), (
        "the timeout ends a call"
    )
    for name, words in (
        ("refused", f"dial tcp {address}:9: connect: connection refused"),
        ("no-port", "missing port"),
        ("http1", ""),
        ("tls-forgotten", ""),
        ("tls-address", "x509"),
    ):
        status, output = seen[name]
        assert status == "critical" and output.startswith("rpc error: code = Unavailable") and words in output, (
            f"{name} is Unavailable: {words}: {output}"
        )
    assert seen["tls-name"][0] == "passing" and "service.test" in names, (
        f"#17481, #5086: the name is sent, and verified with the agent's CA: {seen['tls-name']}"
    )
    assert seen["tls-skip"][0] == "passing", f"#154: TLSSkipVerify applies: {seen['tls-skip']}"
    wait_until(lambda: not server.open, "no connection outlives its check")
    assert "this is a bug" not in agent.read_log(), "the log has no unexpected exception"
