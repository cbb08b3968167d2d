"""What the cases about foreign servers share: a web server in a thread, and the first result of checks."""

import http.server
import socketserver
import threading

from field import *


class WebServer(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True

    def handle_error(self, *_):
        """The agent may close a connection at any time."""


def web(answer, where, tls=None):
    """Serves at (host, port). answer(request) gives a status and a body, or None if it has written to the connection itself."""

    class Request(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def serve(self):
            self.body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
            while self.headers.get("Transfer-Encoding") == "chunked" and (
                chunk := self.rfile.read(int(self.rfile.readline(), 16) + 2)[:-2]
            ):
                self.body += chunk
            given = answer(self)
            self.close_connection = given is None
            if given:
                status, body, *headers = given
                body = (
                    body if isinstance(body, bytes) else (body if isinstance(body, str) else json.dumps(body)).encode()
                )
                self.send_response(status)
                for name, value in (("Content-Length", len(body)), *headers):
                    self.send_header(name, str(value))
                self.end_headers()
                self.wfile.write(body)

        do_GET = do_PUT = do_POST = serve

        def log_message(self, *_):
            pass

    server = WebServer(where, Request)
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def results(agent, definitions):
    """Registers checks, by their names. Returns the status and the output of each after it has run, and removes them."""
    for name, definition in definitions.items():
        got = agent.put(
            "/v1/agent/check/register", {"Name": name, "Interval": "1s", "Timeout": f"{WAIT_MAX}s", **definition}
        )
        if got.status != 200:
            sys.exit(f"WRONG {name}: {got}")
    until(lambda: all(it["Output"] for it in agent.get("/v1/agent/checks").json.values()))
    seen = {name: (it["Status"], it["Output"]) for name, it in agent.get("/v1/agent/checks").json.items()}
    for name in definitions:
        agent.put(f"/v1/agent/check/deregister/{name}")
    return seen
