"""Reports about what an HTTP check sends, and about the size of the output of checks."""

import http.server
import threading
from field import *


class Web(http.server.BaseHTTPRequestHandler):
    def answer(self, body):
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def do_GET(self):
        self.answer(b"@" * 100_000)

    do_HEAD = do_GET

    def do_POST(self):
        self.answer(self.headers["Content-Type"].encode() + b" " + self.rfile.read(int(self.headers["Content-Length"])))

    def log_message(self, *_):
        pass


web = http.server.ThreadingHTTPServer((address(), 0), Web)
threading.Thread(target=web.serve_forever, daemon=True).start()
URL = f"http://{address()}:{web.server_port}/"
a = Agent("-enable-script-checks")
for name, definition in {
    "head": {"HTTP": URL, "Method": "HEAD"},
    "body": {
        "HTTP": URL,
        "Method": "POST",
        "Body": '{"city": "Köln"}',
        "Header": {"Content-Type": ["application/json"]},
    },
    "large": {"HTTP": URL},
    "lowered": {"HTTP": URL, "OutputMaxSize": 100},
    "raised": {"HTTP": URL, "OutputMaxSize": 50_000},
    "script": {"Args": ["sh", "-c", "printf %1000000s | tr ' ' @"]},
}.items():
    a.put("/v1/agent/check/register", {"Name": name, "Interval": "1s", "Timeout": f"{WAIT_MAX}s", **definition})


def output(name):
    """The output of the check, once it passes."""
    passing = until(lambda: a.get("/v1/agent/checks?filter=Status==passing").json.get(name))
    return passing["Output"] if passing else ""


# https://github.com/hashicorp/consul/issues/2473
got = output("head")
check(
    "200 OK" in got and "@" not in got, "2473: a HEAD check passes without the body that Content-Length announces", got
)

# https://github.com/hashicorp/consul/pull/6602
got = output("body")
check(got.endswith('application/json {"city": "Köln"}'), "6602: the check sends its body with its content type", got)

# https://github.com/hashicorp/consul/pull/1952
got = output("large").count("@")
check(got == 4096, "1952: 4 KiB of a large answer are kept", got)

# https://github.com/hashicorp/consul/pull/5233
got = [output(name).count("@") for name in ("lowered", "raised")]
check(got == [100, 4096], "5233: a check can lower the agent's output limit and cannot raise it", got)

# https://github.com/hashicorp/consul/issues/83
got = output("script").count("@")
check(got == 4096, "83: 4 KiB of a script's output are kept", got)
done()
