"""The name server never responds, and the first address of a name in /etc/hosts drops all connections. Only the
checks that need the name server fail. Other checks, a watch handler and the command line reach the second address.
"""

import http.server
import socket
import threading

from harness.agents import Agent
from harness.hosts import get_address, replace_system_file
from harness.waiting import wait_until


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


def build_check(name, kind, target):
    return {"name": name, kind: target, "interval": "3s", "timeout": "2s"}


TARGETS = {"http": "http://{}:8080/", "tcp": "{}:8080", "udp": "{}:8080"}


def test_silent_name_server_and_silent_address():
    replace_system_file("/etc/hosts", "::1 both.internal\n127.0.0.1 both.internal\n")
    # Each lookup blocks its thread for 150 s, which is longer than any wait of this test.
    replace_system_file("/etc/resolv.conf", "nameserver 127.0.0.53\noptions timeout:30 attempts:5\n")
    name_server = socket.socket(type=socket.SOCK_DGRAM)
    name_server.bind(("127.0.0.53", 53))

    # The kernel drops new connections while the backlog of a listener is full.
    held = []
    for port in (8080, 8500):
        held.append(socket.create_server(("::1", port), family=socket.AF_INET6, backlog=0))
        held.append(socket.create_connection(("::1", port)))
    assert socket.getaddrinfo("both.internal", 80)[0][4][0] == "::1", "the resolver returns the silent address first"

    def list_checks(prefix):
        return [it for name, it in agent.get("/v1/agent/checks").json.items() if name.startswith(prefix)]

    threading.Thread(
        target=http.server.ThreadingHTTPServer(("127.0.0.1", 8080), Application).serve_forever, daemon=True
    ).start()
    agent = Agent(
        config={
            "addresses": {"http": f"{get_address()} 127.0.0.1"},
            "watches": [
                {
                    "type": "key",
                    "key": "k",
                    "handler_type": "http",
                    "http_handler_config": {"path": "http://both.internal:8080/watch"},
                }
            ],
            "checks": [
                build_check(f"silent-{kind}{n}", kind, target.format(f"{kind}{n}.example.test"))
                for kind, target in TARGETS.items()
                for n in range(50)
            ],
        }
    )
    wait_until(
        lambda: all(it["Output"] for it in list_checks("silent")),
        "each check that needs the name server has a result",
        pause=0.5,
    )
    assert {it["Status"] for it in list_checks("silent")} == {"critical"}, "these checks are critical"

    for kind in ("http", "tcp"):
        agent.put("/v1/agent/check/register", build_check(f"both-{kind}", kind, TARGETS[kind].format("both.internal")))
    wait_until(
        lambda: [it["Status"] for it in list_checks("both")] == ["passing"] * 2,
        "checks of the other name pass",
        pause=0.5,
        show=lambda: list_checks("both"),
    )
    agent.put("/v1/kv/k", "v")
    wait_until(lambda: "/watch" in Application.paths, "the watch reaches its handler")
    assert agent.run_cli("kv", "get", "-http-addr=both.internal:8500", "k").out == "v\n", (
        "the command line reaches the agent"
    )
    assert agent.stop() == 1, "the agent exits without waiting for its lookups"
