"""Engines and their proxies differ in how they send a command's output.

Expected: the exit code decides, and a damaged response never passes.

https://github.com/hashicorp/consul/issues/1706
https://github.com/linuxserver/docker-socket-proxy/issues/10
https://github.com/ddev/ddev/pull/8660
https://github.com/spotify/docker-client/issues/679
https://github.com/weaveworks/weave/issues/1911
https://github.com/raboof/connbeat/pull/112
"""

from regressions.checks.docker import RAW, encode_output, hijack, run_docker_checks, start_docker_agent

FINE, ENDED = encode_output(b"fine\n"), {"ExitCode": 0, "Running": False}


def respond_with(body):
    return lambda request: hijack(request, body)


def keep_open(request):
    hijack(request, FINE)
    request.rfile.read()


def test_docker_exec():
    chunked = (
        b"HTTP/1.1 200 OK\r\n" + RAW + b"Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n" % (len(FINE), FINE)
    )

    containers = {
        "both": (
            respond_with(encode_output(b"out\n") + encode_output(b"") + encode_output(b"err\n", 2)),
            {"ExitCode": 1},
        ),
        "chunked": (lambda request: request.wfile.write(chunked) and None, ENDED),
        "with-length": (lambda _: (200, FINE), ENDED),
        "more-members": (
            respond_with(FINE),
            {**ENDED, "ProcessConfig": {"tty": False, "arguments": [], "user": ""}, "Container": {"State": {}}},
        ),
        "no-code": (respond_with(FINE), {"ExitCode": None, "Running": True}),
        "cut": (respond_with(FINE[:-2]), ENDED),
        "no-frames": (respond_with(b"text of a terminal\n"), ENDED),
        "paused": (lambda _: (409, {"message": "Container paused is paused"}), ENDED),
    }
    agent = start_docker_agent({**containers, "open": (keep_open, ENDED)})
    seen = {**run_docker_checks(agent, *containers, "gone"), **run_docker_checks(agent, "open", Timeout="200ms")}
    assert seen["both"] == ("warning", "out\nerr\n"), "#1706: both streams are read in their order"
    for name in "chunked", "with-length", "more-members":
        assert seen[name] == ("passing", "fine\n"), f"#10, #1911: {name} passes with its output"
    for name in "no-code", "cut", "no-frames":
        assert seen[name][0] == "critical", f"#679, #1706: {name} is critical: {seen[name]}"
    assert (
        seen["gone"] == ("critical", "No such container: gone") and seen["paused"][1] == "Container paused is paused"
    ), f"#112: the output has the engine's error message: {seen}"
    assert seen["open"] == ("critical", "Timed out (200ms) running check"), (
        "#8660: the timeout ends a connection that stays open"
    )
    assert "this is a bug" not in agent.read_log(), "the log has no unexpected exception"
