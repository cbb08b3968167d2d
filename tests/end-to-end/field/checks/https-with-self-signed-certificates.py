"""https://github.com/hashicorp/consul/pull/1984 , https://github.com/hashicorp/consul/pull/1897 , https://github.com/hashicorp/consul/issues/1332
Checks of HTTPS services with certificates of their own: passing with tls_skip_verify, critical without, and the output says why (Go: "x509: cannot validate certificate for ..."): a person who reads
it must be able to tell an unknown authority from an expired certificate or a refused connection.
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
        "-keyout",
        folder + "/key",
        "-out",
        folder + "/crt",
    ],
    capture_output=True,
    check=True,
)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(folder + "/crt", folder + "/key")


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


server = Server((address(1), 0), Quiet)
server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
threading.Thread(target=server.serve_forever, daemon=True).start()
where = f"{address(1)}:{server.server_port}"
a = Agent()
for name, body in {
    "strict": {"HTTP": f"https://{where}/"},
    "skip": {"HTTP": f"https://{where}/", "TLSSkipVerify": True},
    "tcp-strict": {"TCP": where, "TCPUseTLS": True},
    "tcp-skip": {"TCP": where, "TCPUseTLS": True, "TLSSkipVerify": True},
    "plain": {"TCP": where},
}.items():
    a.put("/v1/agent/check/register", {"Name": name, "Interval": "1s", "Timeout": "30s", **body})
until(lambda: all(c["Output"] for c in a.get("/v1/agent/checks").json.values()))
found = a.get("/v1/agent/checks").json
check(
    {c: found[c]["Status"] for c in found}
    == {"strict": "critical", "skip": "passing", "tcp-strict": "critical", "tcp-skip": "passing", "plain": "passing"},
    "states",
    {c: (v["Status"], v["Output"]) for c, v in found.items()},
)
for c in ("strict", "tcp-strict"):
    check(
        "certificate" in found[c]["Output"].lower(),
        c + ": the output says that it is the certificate",
        found[c]["Output"],
    )
done()
