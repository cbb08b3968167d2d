"""https://github.com/hashicorp/consul/issues/1156 , https://github.com/hashicorp/consul/pull/18381 (the reference it edits: tls_server_name is "used to verify the hostname on the returned certificates" and "included in
the client's handshake to support SNI")
Services are checked by address, their certificates hold a name. Expected: with tls_server_name a trusted certificate for that name passes, for http and for tcp checks, the name is in the handshake, and
another name is refused.
"""

from field import *
import http.server
import ssl
import subprocess
import threading

folder = temp()
subprocess.run(
    [
        "openssl",
        "req",
        "-x509",
        "-newkey",
        "rsa:2048",
        "-nodes",
        "-days",
        "2",
        "-subj",
        "/CN=web.internal",
        "-addext",
        "subjectAltName=DNS:web.internal",
        "-keyout",
        folder + "/key",
        "-out",
        folder + "/crt",
    ],
    capture_output=True,
    check=True,
)
names = {}


class Quiet(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"ok")

    def log_message(*_):
        pass


class Server(http.server.ThreadingHTTPServer):
    def handle_error(*_):
        pass


def serve(kind):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder + "/crt", folder + "/key")
    context.sni_callback = lambda sock, name, ctx: names.setdefault(kind, set()).add(name)
    server = Server((address(1), 0), Quiet)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"{address(1)}:{server.server_port}"


a = Agent(env={"SSL_CERT_FILE": folder + "/crt"})
for name, body in {
    "http": {"HTTP": f"https://{serve('http')}/", "TLSServerName": "web.internal"},
    "tcp": {"TCP": serve("tcp"), "TCPUseTLS": True, "TLSServerName": "web.internal"},
    "wrong": {"HTTP": f"https://{serve('wrong')}/", "TLSServerName": "other.internal"},
}.items():
    a.put("/v1/agent/check/register", {"Name": name, "Interval": "1s", "Timeout": "30s", **body})
until(lambda: all(c["Output"] for c in a.get("/v1/agent/checks").json.values()))
found = {c: (v["Status"], v["Output"]) for c, v in a.get("/v1/agent/checks").json.items()}
for c in ("http", "tcp"):
    check(found[c][0] == "passing", c + ": the certificate for that name passes", found[c])
    check(names.get(c) == {"web.internal"}, c + ": the name is in the handshake", names.get(c))
check(found["wrong"][0] == "critical", "another name is refused", found["wrong"])
done()
