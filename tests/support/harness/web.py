"""An HTTP server in a thread, which stands in for an application or another system's API."""

import http.server
import socketserver
import sys

from harness.files import encode
from harness.waiting import failures, run_in_background


class ThreadedServer(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True

    def handle_error(self, *_):
        # The agent may close a connection at any time. Any other error fails the test.
        if not isinstance(sys.exception(), OSError):
            failures.append(sys.exception())


def serve_http(respond, endpoint, tls=None):
    """Listens on (address, port), and returns the server. `tls` is an SSLContext.

    `respond(request)` returns a status, a body, and any number of headers as (name, value). It returns None if it has
    written to the connection itself. The request is a BaseHTTPRequestHandler with the further attribute `body`.
    """
    server = ThreadedServer(endpoint, _Request)
    server.respond = respond
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    run_in_background(server.serve_forever)
    return server


class _Request(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def serve(self):
        self.body = self.read_body()
        response = self.server.respond(self)
        self.close_connection = response is None
        if response:
            self.write_response(*response)

    do_GET = do_PUT = do_POST = do_DELETE = serve

    def read_body(self):
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        if self.headers.get("Transfer-Encoding") == "chunked":
            while chunk := self.rfile.read(int(self.rfile.readline() or b"0", 16) + 2)[:-2]:
                body += chunk
        return body

    def write_response(self, status, body, *headers):
        content = encode(body)
        self.send_response(status)
        for name, value in (("Content-Length", len(content)), *headers):
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_):
        pass
