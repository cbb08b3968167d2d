"""An application passes its checks, but stops responding, so its clients give up.

Expected: `status` and `troubleshoot call` report failing calls. Streams that their clients close are no failures.
"""

import contextlib
import socket
import time

from harness.mesh import register_sidecar, start_proxy
from harness.waiting import run_in_background, wait_until
from harness.web import serve_http
from regressions.status.findings import read_findings, start_single_server, wait_for_status


def keep_calling():
    while True:
        with socket.socket() as connection, contextlib.suppress(OSError):
            connection.settimeout(1)
            connection.connect(("127.0.0.1", 9000))
            connection.sendall(b"GET / HTTP/1.1\r\nHost: api\r\n\r\n")
            connection.recv(1000)
        time.sleep(0.2)


def test_application_hangs():
    agent = start_single_server()
    hangs = False

    def respond(request):
        if not hangs:
            request.wfile.write(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n")
        request.rfile.read()

    serve_http(respond, ("127.0.0.1", 8080))
    agent.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "api", "Protocol": "http"})
    agent.run_cli("intention", "create", "web", "api")
    register_sidecar(agent, "api", Port=8080)
    register_sidecar(agent, "web", ["api"], Port=8080)
    for name in ("api", "web"):
        start_proxy(agent, "-sidecar-for", name, "-token", agent.create_service_secret(name))

    def diagnose():
        return agent.run_cli("troubleshoot", "call", "web", "api")

    wait_for_status(agent, 2, "NOTE +It is unknown whether calls", "status says that nothing was observed")
    wait_until(
        lambda: diagnose().returncode == 0, "an idle service is no problem", pause=0.5, show=lambda: diagnose().out
    )
    assert "UNKNOWN   api: No recent calls" in diagnose().out, "troubleshoot call says that nothing was observed"

    run_in_background(keep_calling)
    wait_until(
        lambda: "calls succeed" in diagnose().out, "streams are successes", pause=0.5, show=lambda: diagnose().out
    )

    hangs = True
    error = "did not respond before the client gave up"
    wait_for_status(agent, 3, rf"web -> api: Most of the observed calls fail.*{error}", "status reports the hang")
    got = diagnose()
    assert got.returncode == 3 and error in got.out, "troubleshoot call reports the hang"

    hangs = False
    wait_until(
        lambda: read_findings(agent) == [],
        "the finding disappears when api responds",
        pause=0.5,
        show=lambda: read_findings(agent),
    )
