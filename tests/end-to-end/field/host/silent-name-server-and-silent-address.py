"""The name server never responds, and the first address of a name in /etc/hosts drops all connections.
Only the checks that need the name server fail. Other checks, a watch handler and the command line reach the second address.
"""

import http.server
import socket
import threading
from cluster import *

own_network()
own_file("/etc/hosts", "::1 both.test\n127.0.0.1 both.test\n")
# Each lookup blocks its thread for 150 s, which is longer than any wait of this case.
own_file("/etc/resolv.conf", "nameserver 127.0.0.53\noptions timeout:30 attempts:5\n")
name_server = socket.socket(type=socket.SOCK_DGRAM)
name_server.bind(("127.0.0.53", 53))

# The kernel drops new connections while the backlog of a listener is full.
held = []
for port in (8080, 8500):
    held.append(socket.create_server(("::1", port), family=socket.AF_INET6, backlog=0))
    held.append(socket.create_connection(("::1", port)))
check(socket.getaddrinfo("both.test", 80)[0][4][0] == "::1", "the resolver returns the silent address first")


class Application(http.server.BaseHTTPRequestHandler):
    paths = set()

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.paths.add(self.path)
        self.send_response(200)
        self.end_headers()

    do_POST = do_GET

    def log_message(self, *_):
        pass


def probe(name, kind, target):
    return {"name": name, kind: target, "interval": "3s", "timeout": "2s"}


def results(prefix):
    return [it for name, it in agent.get("/v1/agent/checks").json.items() if name.startswith(prefix)]


threading.Thread(
    target=http.server.ThreadingHTTPServer(("127.0.0.1", 8080), Application).serve_forever, daemon=True
).start()
TARGETS = {"http": "http://{}:8080/", "tcp": "{}:8080", "udp": "{}:8080"}
agent = Agent(
    config={
        "addresses": {"http": f"{address()} 127.0.0.1"},
        "watches": [
            {
                "type": "key",
                "key": "k",
                "handler_type": "http",
                "http_handler_config": {"path": "http://both.test:8080/watch"},
            }
        ],
        "checks": [
            probe(f"silent-{kind}{n}", kind, target.format(f"{kind}{n}.example.test"))
            for kind, target in TARGETS.items()
            for n in range(50)
        ],
    }
)
check(
    until(lambda: all(it["Output"] for it in results("silent")), 0.5),
    "each check that needs the name server has a result",
)
check({it["Status"] for it in results("silent")} == {"critical"}, "these checks are critical")

for kind in ("http", "tcp"):
    agent.put("/v1/agent/check/register", probe(f"both-{kind}", kind, TARGETS[kind].format("both.test")))
check(
    until(lambda: [it["Status"] for it in results("both")] == ["passing"] * 2, 0.5),
    "checks of the other name pass",
    results("both"),
)
agent.put("/v1/kv/k", "v")
check(until(lambda: "/watch" in Application.paths), "the watch reaches its handler")
check(agent.cli("kv", "get", "-http-addr=both.test:8500", "k").out == "v\n", "the command line reaches the agent")
check(agent.stop() == 1, "the agent exits without waiting for its lookups")
done()
