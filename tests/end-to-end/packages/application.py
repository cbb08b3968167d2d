"""A web server on 127.0.0.1:8080. While the file in its argument exists, it responds only to its health check."""

import http.server
import os
import sys
import time


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        while self.path != "/health" and os.path.exists(sys.argv[1]):
            time.sleep(1)
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nhello\n")


http.server.ThreadingHTTPServer.request_queue_size = 256
http.server.ThreadingHTTPServer(("127.0.0.1", 8080), Handler).serve_forever()
