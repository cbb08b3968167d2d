"""Services are checked by address, their certificates hold a name.

Expected: with tls_server_name a trusted certificate for that name passes, for http and for tcp checks, the name is
in the handshake, and another name is rejected.

https://github.com/hashicorp/consul/issues/1156
https://github.com/hashicorp/consul/pull/18381 (the reference it edits: tls_server_name is "used to verify the hostname on the returned certificates" and "included in the client's handshake to support SNI")
"""

import ssl
import subprocess

from harness.agents import Agent
from harness.files import make_directory
from harness.hosts import get_address
from harness.waiting import wait_until
from harness.web import serve_http


def test_tls_server_name():
    directory = make_directory()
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
            directory + "/key",
            "-out",
            directory + "/crt",
        ],
        capture_output=True,
        check=True,
    )
    names = {}

    def serve(kind):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(directory + "/crt", directory + "/key")
        context.sni_callback = lambda sock, name, ctx: names.setdefault(kind, set()).add(name)
        server = serve_http(lambda _: (200, "ok"), (get_address(1), 0), context)
        return f"{get_address(1)}:{server.server_address[1]}"

    agent = Agent(env={"SSL_CERT_FILE": directory + "/crt"})
    for name, body in {
        "http": {"HTTP": f"https://{serve('http')}/", "TLSServerName": "web.internal"},
        "tcp": {"TCP": serve("tcp"), "TCPUseTLS": True, "TLSServerName": "web.internal"},
        "wrong": {"HTTP": f"https://{serve('wrong')}/", "TLSServerName": "other.internal"},
    }.items():
        agent.put("/v1/agent/check/register", {"Name": name, "Interval": "1s", "Timeout": "30s", **body})
    wait_until(lambda: all(c["Output"] for c in agent.get("/v1/agent/checks").json.values()), "every check runs")
    found = {c: (v["Status"], v["Output"]) for c, v in agent.get("/v1/agent/checks").json.items()}
    for c in ("http", "tcp"):
        assert found[c][0] == "passing", f"{c + ': the certificate for that name passes'}: {found[c]}"
        assert names.get(c) == {"web.internal"}, c + ": the name is in the handshake"
    assert found["wrong"][0] == "critical", f"another name is rejected: {found['wrong']}"
