#!/usr/bin/env python3
"""Stands in for Envoy: prints its bootstrap, connects to the agent that it names, and serves the admin interface with recorded resources."""

import http.server
import json
import pathlib
import socket
import sys

if "--version" in sys.argv:
    print("envoy  version: 0123abc/1.35.0/Clean/RELEASE/BoringSSL")
    sys.exit()
bootstrap = json.load(open(sys.argv[2]))
agent = bootstrap["static_resources"]["clusters"][0]["loadAssignment"]["endpoints"][0]["lbEndpoints"][0]["endpoint"][
    "address"
]
if "pipe" in agent:
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(agent["pipe"]["path"])
else:
    connection = socket.create_connection((agent["socket_address"]["address"], agent["socket_address"]["port_value"]))
    if "transport_socket" in bootstrap["static_resources"]["clusters"][0]:
        import ssl

        tls = ssl._create_unverified_context()
        tls.set_alpn_protocols(["h2"])
        connection = tls.wrap_socket(connection)
connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0")
assert connection.recv(9)[3] == 4, "the agent responds with the settings of HTTP/2"
print(f"{bootstrap['node']['cluster']} reaches its agent", json.dumps(bootstrap), flush=True)

recorded = json.loads(
    (pathlib.Path(__file__).resolve().parent / "../../unit/Praetor.Cli.Tests/Recordings/envoy-admin.json").read_text()
)
responses = {
    **recorded["resolver-failover-primary-down"],
    "certs": {"certificates": [{"cert_chain": [{}]}]},
    "stats": {},
}


class Admin(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(responses[self.path[1:].split("?")[0]]).encode())


admin = bootstrap["admin"]["address"]["socket_address"]
http.server.HTTPServer((admin["address"], admin["port_value"]), Admin).serve_forever()
