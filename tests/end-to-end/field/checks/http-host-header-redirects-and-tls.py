"""https://github.com/hashicorp/consul/issues/3203 (bug) , https://github.com/hashicorp/consul/issues/1184 , https://github.com/hashicorp/consul/issues/3178
HTTP checks: the Host header of the definition was not sent, nor method and headers. Expected: all as written, in several forms of their names; redirects are
followed unless disable_redirects, then 3xx is critical; 429 is a warning; a body longer than the limit does no harm.
"""

from field import *
import http.server
import threading

seen = {}


class Web(http.server.BaseHTTPRequestHandler):
    def answer(self):
        n = int(self.headers.get("Content-Length") or 0)
        seen.setdefault(self.path, []).append((self.command, dict(self.headers), self.rfile.read(n).decode()))
        code = {"/moved": 302, "/busy": 429, "/no": 500}.get(self.path, 200)
        body = b"\xff\xfe" + b"x" * 100000 if self.path == "/big" else b"fine"
        self.send_response(code)
        if code == 302:
            self.send_header("Location", "/ok")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PUT = do_HEAD = answer

    def log_message(*_):
        pass


server = http.server.ThreadingHTTPServer((address(1), 0), Web)
threading.Thread(target=server.serve_forever, daemon=True).start()
url = f"http://{address(1)}:{server.server_port}"
a = Agent()
for path, more in {
    "/hdr": {
        "Method": "POST",
        "Header": {"host": ["foo.example.com"], "X-Many": ["1", "2"], "Authorization": ["Basic eA=="]},
        "Body": "{}",
    },
    "/moved": {},
    "/busy": {},
    "/no": {},
    "/big": {},
}.items():
    a.put("/v1/agent/check/register", {"ID": path[1:], "Name": path, "HTTP": url + path, "Interval": "1s", **more})
a.put(
    "/v1/agent/check/register",
    {"ID": "stay", "Name": "stay", "HTTP": url + "/moved", "Interval": "1s", "DisableRedirects": True},
)
until(lambda: len(seen) >= 6 and all(c["Output"] for c in a.get("/v1/agent/checks").json.values()))
found = a.get("/v1/agent/checks").json
method, headers, body = seen["/hdr"][0]
check(
    method == "POST"
    and body == "{}"
    and headers.get("Host") == "foo.example.com"
    and headers.get("Authorization") == "Basic eA==",
    "method, host, header and body are sent",
    seen["/hdr"][0],
)
expected = {
    "hdr": "passing",
    "moved": "passing",
    "busy": "warning",
    "no": "critical",
    "big": "passing",
    "stay": "critical",
}
check(
    {c: found[c]["Status"] for c in found} == expected,
    "states",
    {c: (found[c]["Status"], found[c]["Output"][:80]) for c in found},
)
check(3500 < len(found["big"]["Output"]) < 4400, "a long body is cut", len(found["big"]["Output"]))
done()
