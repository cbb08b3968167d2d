"""Checks of HTTPS services with certificates of their own: passing with tls_skip_verify, critical without, and the
output says why (Go: "x509: cannot validate certificate for ..."): a person who reads it must be able to tell an
unknown CA from an expired certificate or a refused connection.

https://github.com/hashicorp/consul/pull/1984
https://github.com/hashicorp/consul/pull/1897
https://github.com/hashicorp/consul/issues/1332
"""

import ssl
import subprocess

from harness.agents import Agent
from harness.files import make_directory
from harness.hosts import get_address
from harness.waiting import wait_until
from harness.web import serve_http


def test_https_with_self_signed_certificates():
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
            "-keyout",
            directory + "/key",
            "-out",
            directory + "/crt",
        ],
        capture_output=True,
        check=True,
    )
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(directory + "/crt", directory + "/key")

    serve_http(lambda _: (200, "ok"), (get_address(1), 8443), context)
    where = f"{get_address(1)}:8443"
    agent = Agent()
    for name, body in {
        "strict": {"HTTP": f"https://{where}/"},
        "skip": {"HTTP": f"https://{where}/", "TLSSkipVerify": True},
        "tcp-strict": {"TCP": where, "TCPUseTLS": True},
        "tcp-skip": {"TCP": where, "TCPUseTLS": True, "TLSSkipVerify": True},
        "plain": {"TCP": where},
    }.items():
        agent.put("/v1/agent/check/register", {"Name": name, "Interval": "1s", "Timeout": "30s", **body})
    wait_until(lambda: all(c["Output"] for c in agent.get("/v1/agent/checks").json.values()), "every check runs")
    found = agent.get("/v1/agent/checks").json
    assert {c: found[c]["Status"] for c in found} == {
        "strict": "critical",
        "skip": "passing",
        "tcp-strict": "critical",
        "tcp-skip": "passing",
        "plain": "passing",
    }, (
        f"only the checks that verify the certificate fail: { {c: (v['Status'], v['Output']) for c, v in found.items()} }"
    )
    for c in ("strict", "tcp-strict"):
        assert "certificate" in found[c]["Output"].lower(), c + ": the output says that it is the certificate"
