"""https://github.com/hashicorp/consul/issues/1706 , https://github.com/linuxserver/docker-socket-proxy/issues/10 , https://github.com/ddev/ddev/pull/8660 ,
https://github.com/spotify/docker-client/issues/679 , https://github.com/weaveworks/weave/issues/1911 , https://github.com/raboof/connbeat/pull/112
Engines and their proxies differ in how they send a command's output. Expected: the exit code decides, and a damaged answer never passes.
"""

from docker import *

FINE, ENDED = output(b"fine\n"), {"ExitCode": 0, "Running": False}
CHUNKED = b"HTTP/1.1 200 OK\r\n" + RAW + b"Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n" % (len(FINE), FINE)


def sends(body):
    return lambda request: hijack(request, body)


def never_closes(request):
    hijack(request, FINE)
    request.rfile.read()


containers = {
    "both": (sends(output(b"out\n") + output(b"") + output(b"err\n", 2)), {"ExitCode": 1}),
    "chunked": (lambda request: request.wfile.write(CHUNKED) and None, ENDED),
    "with-length": (lambda _: (200, FINE), ENDED),
    "more-members": (
        sends(FINE),
        {**ENDED, "ProcessConfig": {"tty": False, "arguments": [], "user": ""}, "Container": {"State": {}}},
    ),
    "no-code": (sends(FINE), {"ExitCode": None, "Running": True}),
    "cut": (sends(FINE[:-2]), ENDED),
    "no-frames": (sends(b"text of a terminal\n"), ENDED),
    "paused": (lambda _: (409, {"message": "Container paused is paused"}), ENDED),
}
a = docker_agent({**containers, "open": (never_closes, ENDED)})
seen = {**run_in(a, *containers, "gone"), **run_in(a, "open", Timeout="200ms")}
check(seen["both"] == ("warning", "out\nerr\n"), "1706: both streams are read in their order", seen["both"])
for name in "chunked", "with-length", "more-members":
    check(seen[name] == ("passing", "fine\n"), f"10, 1911: {name} passes with its output", seen[name])
for name in "no-code", "cut", "no-frames":
    check(seen[name][0] == "critical", f"679, 1706: {name} is critical", seen[name])
check(
    seen["gone"] == ("critical", "No such container: gone") and seen["paused"][1] == "Container paused is paused",
    "112: refusals have the engine's words",
    seen,
)
check(
    seen["open"] == ("critical", "Timed out (200ms) running check"),
    "8660: the timeout ends a connection that stays open",
    seen["open"],
)
check("this is a bug" not in a.output(), "the log has no unexpected exception", a.output()[-1500:])
done()
