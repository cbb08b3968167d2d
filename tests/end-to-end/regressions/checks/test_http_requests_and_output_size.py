"""Reports about what an HTTP check sends, and about the size of the output of checks."""

import http.server
import threading

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import WAIT_SECONDS, wait_until


class Web(http.server.BaseHTTPRequestHandler):
    def respond(self, body):
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def do_GET(self):
        self.respond(b"@" * 100_000)

    do_HEAD = do_GET

    def do_POST(self):
        self.respond(
            self.headers["Content-Type"].encode() + b" " + self.rfile.read(int(self.headers["Content-Length"]))
        )

    def log_message(self, *_):
        pass


def test_http_requests_and_output_size():
    web = http.server.ThreadingHTTPServer((get_address(), 0), Web)
    threading.Thread(target=web.serve_forever, daemon=True).start()
    url = f"http://{get_address()}:{web.server_port}/"
    agent = Agent("-enable-script-checks")
    for name, definition in {
        "head": {"HTTP": url, "Method": "HEAD"},
        "body": {
            "HTTP": url,
            "Method": "POST",
            "Body": '{"city": "Köln"}',
            "Header": {"Content-Type": ["application/json"]},
        },
        "large": {"HTTP": url},
        "lowered": {"HTTP": url, "OutputMaxSize": 100},
        "raised": {"HTTP": url, "OutputMaxSize": 50_000},
        "script": {"Args": ["sh", "-c", "printf %1000000s | tr ' ' @"]},
    }.items():
        agent.put(
            "/v1/agent/check/register", {"Name": name, "Interval": "1s", "Timeout": f"{WAIT_SECONDS}s", **definition}
        )

    def wait_for_output(name):
        passing = wait_until(
            lambda: agent.get("/v1/agent/checks?filter=Status==passing").json.get(name), f"the check {name} passes"
        )
        return passing["Output"]

    # https://github.com/hashicorp/consul/issues/2473
    got = wait_for_output("head")
    assert "200 OK" in got and "@" not in got, (
        "#2473: a HEAD check passes without the body that Content-Length announces"
    )

    # https://github.com/hashicorp/consul/pull/6602
    got = wait_for_output("body")
    assert got.endswith('application/json {"city": "Köln"}'), "#6602: the check sends its body with its content type"

    # https://github.com/hashicorp/consul/pull/1952
    got = wait_for_output("large").count("@")
    assert got == 4096, "#1952: 4 KiB of a large response are kept"

    # https://github.com/hashicorp/consul/pull/5233
    got = [wait_for_output(name).count("@") for name in ("lowered", "raised")]
    assert got == [100, 4096], "#5233: a check can lower the agent's output limit and cannot raise it"

    # https://github.com/hashicorp/consul/issues/83
    got = wait_for_output("script").count("@")
    assert got == 4096, "#83: 4 KiB of a script's output are kept"
