"""An application passes its checks, but stops responding, so its clients give up.
Expected: `status` and `troubleshoot call` report failing calls. Streams that their clients close are no failures."""

import contextlib
import socket

from mesh import run_proxy
from peers import web
from verdicts import *

own_network()
agent = single_server()
hangs = False


def respond(request):
    if not hangs:
        request.wfile.write(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n")
    request.rfile.read()


def keep_calling():
    while True:
        with socket.socket() as connection, contextlib.suppress(OSError):
            connection.settimeout(1)
            connection.connect(("127.0.0.1", 9000))
            connection.sendall(b"GET / HTTP/1.1\r\nHost: api\r\n\r\n")
            connection.recv(1000)
        time.sleep(0.2)


web(respond, ("127.0.0.1", 8080))
agent.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "api", "Protocol": "http"})
agent.cli("intention", "create", "web", "api")
register_with_sidecar(agent, "api")
register_with_sidecar(agent, "web", [{"DestinationName": "api", "LocalBindPort": 9000}])
for name in ("api", "web"):
    run_proxy(agent, "-sidecar-for", name, "-token", service_token(agent, name))
diagnosis = lambda: agent.cli("troubleshoot", "call", "web", "api")
reports(agent, 2, "NOTE +It is unknown whether calls", "status says that nothing was observed")
check(until(lambda: diagnosis().returncode == 0, 0.5), "an idle service is no problem", diagnosis().out)
check("UNKNOWN   api: No recent calls" in diagnosis().out, "troubleshoot call says that nothing was observed")

background(keep_calling)
check(until(lambda: "calls succeed" in diagnosis().out, 0.5), "streams are successes", diagnosis().out)

hangs = True
error = "api did not respond before its clients gave up"
reports(agent, 3, rf"web -> api: Most of the observed calls fail.*{error}", "status reports the hang")
check((got := diagnosis()).returncode == 3 and error in got.out, "troubleshoot call reports the hang", got.out)
check(error in agent.output(), "a sidecar logs the hang")

hangs = False
check(until(lambda: findings(agent) == [], 0.5), "the finding disappears when api responds", findings(agent))
done()
