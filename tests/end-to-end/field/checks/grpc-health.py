"""https://github.com/hashicorp/consul/issues/3959 , https://github.com/hashicorp/consul/issues/21360 , https://github.com/hashicorp/consul/pull/7617 ,
https://github.com/hashicorp/consul/pull/17481 , https://github.com/hashicorp/consul/pull/5086 , https://github.com/silas/node-consul/issues/154 ,
https://github.com/grpc/grpc-rust/issues/963 , https://github.com/grpc/grpc-dotnet/issues/955 , https://github.com/hashicorp/nomad/pull/4251
gRPC checks meet servers of many languages, proxies and TLS. Expected: the status and the server's own words, as Consul 1.7.3 reports them.
"""

from http2 import *
from pki import *

HOST, requests, names = address(1), {}, []
PASSES = {
    "": reply(SERVING),
    "my.package.Service/with/slashes": reply(SERVING),
    "é" * 100: reply(SERVING),
    "proto": reply(SERVING, **{"content-type": "application/grpc+proto"}),
    "identity": reply(SERVING, **{"grpc-encoding": "identity"}),
    "bytes": headers(GRPC) + b"".join(data(bytes([it])) for it in SERVING) + OK,
    "newer": reply(message(b"\x08\x01" + text_field(2, "v2"))),
    "reset-after": reply(SERVING) + frame(RESET, 0, 1, bytes(4)),
    "draining": frame(GOAWAY, 0, 0, struct.pack(">II", 1, 0)) + reply(SERVING),
}
FAILS = {
    "down": (reply(message(b"\x08\x02")), f"gRPC {HOST}:9000/down serving status: NOT_SERVING"),
    "empty": (reply(message(b"")), f"gRPC {HOST}:9000/empty serving status: UNKNOWN"),
    "missing": (refusal(5, "unknown service"), "rpc error: code = NotFound desc = unknown service"),
    "no-health": (
        refusal(12, "unknown service grpc.health.v1.Health"),
        "rpc error: code = Unimplemented desc = unknown service grpc.health.v1.Health",
    ),
    "escaped": (refusal(14, "d%C3%A9j%C3%A0 100%25 a+b %zz"), "rpc error: code = Unavailable desc = déjà 100% a+b %zz"),
    "cancels": (refusal(1, "bye"), "rpc error: code = Canceled desc = bye"),
    "own-deadline": (refusal(4, "slow database"), "rpc error: code = DeadlineExceeded desc = slow database"),
    "late-error": (
        headers(GRPC) + data(SERVING) + headers({"grpc-status": "13", "grpc-message": "late"}, True),
        "rpc error: code = Internal desc = late",
    ),
    "no-trailers": (headers(GRPC) + data(SERVING, True), None),
    "no-message": (headers(GRPC) + OK, None),
    "html": (headers({":status": "200", "content-type": "text/html"}) + data(b"<html>", True), None),
    "reset": (frame(RESET, 0, 1, struct.pack(">I", 2)), None),
}
ANSWERS = {**PASSES, **{name: it[0] for name, it in FAILS.items()}, "silent": b""}


def answer(block, body):
    service = next(name for name in ANSWERS if body == message(text_field(1, name) if name else b""))
    requests[service] = block
    return ANSWERS[service]


issue("root", "root", AUTHORITY)
issue("service", "service", "subjectAltName=DNS:service.test", "root")
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(f"{PKI}/service.pem", f"{PKI}/service.key")
tls.set_alpn_protocols(["h2"])
tls.sni_callback = lambda _, name, __: names.append(name)
server = grpc_server(answer, (HOST, 9000))
grpc_server(answer, (HOST, 9001), tls)
web(lambda _: (200, "HTTP/1"), (HOST, 9002))
proxy = f"http://{HOST}:9"
a = Agent(
    config={"ca_file": f"{PKI}/root.pem", "enable_agent_tls_for_checks": True},
    env={"http_proxy": proxy, "https_proxy": proxy, "no_proxy": ""},
)
secure = {"GRPC": f"{HOST}:9001", "GRPCUseTLS": True}
targets = {f"c{number}": f"{HOST}:9000/{name}".rstrip("/") for number, name in enumerate(PASSES)}
seen = results(
    a,
    {
        **{name: {"GRPC": target} for name, target in targets.items()},
        **{name: {"GRPC": f"{HOST}:9000/{name}"} for name in FAILS},
        "silent": {"GRPC": f"{HOST}:9000/silent", "Timeout": "200ms"},
        "refused": {"GRPC": f"{HOST}:9"},
        "no-port": {"GRPC": HOST},
        "http1": {"GRPC": f"{HOST}:9002"},
        "tls-address": secure,
        "tls-name": {**secure, "TLSServerName": "service.test"},
        "tls-skip": {**secure, "TLSSkipVerify": True},
        "tls-forgotten": {"GRPC": f"{HOST}:9001"},
    },
)

for name, target in targets.items():
    check(
        seen[name] == ("passing", f"gRPC check {target}: success"),
        f"{target[:60]} passes, without the proxy of the environment",
        seen[name],
    )
for name, (_, output) in FAILS.items():
    check(seen[name][0] == "critical" and output in (None, seen[name][1]), f"{name} is critical: {output}", seen[name])
check(b"Consul Health Check" in requests[""], "the user agent is that of checks", requests[""])
check(
    seen["silent"] == ("critical", "rpc error: code = DeadlineExceeded desc = context deadline exceeded"),
    "the timeout ends a call",
    seen["silent"],
)
for name, words in (
    ("refused", f"dial tcp {HOST}:9: connect: connection refused"),
    ("no-port", "missing port"),
    ("http1", ""),
    ("tls-forgotten", ""),
    ("tls-address", "x509"),
):
    status, output = seen[name]
    check(
        status == "critical" and output.startswith("rpc error: code = Unavailable") and words in output,
        f"{name} is Unavailable: {words}",
        output,
    )
check(
    seen["tls-name"][0] == "passing" and "service.test" in names,
    "17481, 5086: the name is sent, and verified with the agent's authority",
    seen["tls-name"],
)
check(seen["tls-skip"][0] == "passing", "154: TLSSkipVerify applies", seen["tls-skip"])
check(until(lambda: not server.open), "no connection outlives its check")
check("this is a bug" not in a.output(), "the log has no unexpected exception", a.output()[-1500:])
done()
