"""Certificates that operators made with their own tools.

Expected: those with the server's name and both purposes work, and for each other one a log says what it lacks.

https://github.com/hashicorp/consul/issues/3641
https://github.com/hashicorp/consul/issues/3613
https://github.com/hashicorp/consul/pull/4780
https://github.com/hashicorp/consul/issues/214
https://github.com/hashicorp/consul/pull/8316
https://github.com/hashicorp/consul/issues/11207
https://github.com/hashicorp/consul/issues/5357
https://github.com/hashicorp/consul-k8s/issues/575
"""

import re
import subprocess
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.clusters import list_voters, start_client, start_server, try_write
from harness.files import get_binary, write_file
from harness.pki import CA_EXTENSIONS, RPC_PORT, build_tls_files, issue_certificate, run_openssl, try_tls_request
from harness.waiting import wait_until

VERIFY = {"verify_incoming": True, "verify_outgoing": True, "verify_server_hostname": True}
SERVER = "subjectAltName=DNS:server.dc1.consul"


def try_certificate(what, extensions, error=None, subject="server", keys=None):
    """A client agent calls a server whose certificate has these extensions."""
    issue_certificate("server", subject, extensions, "root")
    server = Agent(config={**build_tls_files("server"), **VERIFY, **(keys or {})})
    caller = start_client(1, config={**build_tls_files("client"), **VERIFY, **(keys or {})}, wait=False)
    if error:
        wait_until(lambda: re.search(error, caller.read_log()), what)
        assert not try_write(caller), what
    else:
        wait_until(lambda: try_write(caller), what)
    server.kill()
    caller.kill()


@pytest.mark.full(reason="it starts twenty agents")
def test_certificate_names_and_purposes_are_verified():
    issue_certificate("root", "root", CA_EXTENSIONS)
    issue_certificate("client", "client", "subjectAltName=DNS:client.dc1.consul", "root")

    try_certificate("#3641: a wildcard covers the server's name", "subjectAltName=DNS:*.dc1.consul")
    try_certificate(
        "#3641: server_name does not replace that name",
        "subjectAltName=DNS:*.consul.foo",
        r"valid for \*\.consul\.foo, not server\.dc1\.consul",
        keys={"server_name": "one.consul.foo"},
    )
    try_certificate(
        "#3613: the common name is no host name",
        "subjectAltName=email:a@example.com",
        "x509: .*(Common Name|not valid for any names)",
        "server.dc1.consul",
    )
    try_certificate(
        "#4780: the name follows the domain, without its final dot",
        "subjectAltName=DNS:server.dc1.consul.labs",
        keys={"domain": "consul.labs."},
    )
    try_certificate(
        "#214: without verify_server_hostname any name will do",
        "subjectAltName=DNS:other",
        keys={"verify_server_hostname": False},
    )
    try_certificate(
        "#8316: a server needs the purpose of servers",
        SERVER + "\nextendedKeyUsage=clientAuth",
        "incompatible key usage",
    )

    issue_certificate("good", "good", SERVER, "root")
    issue_certificate("half", "half", SERVER + "\nextendedKeyUsage=serverAuth", "root")
    head = Agent(config={**build_tls_files("good"), **VERIFY})
    assert not try_tls_request(head, RPC_PORT, "half"), (
        "#8316: a client needs a certificate with the purpose clientAuth"
    )
    wait_until(lambda: "incompatible key usage" in head.read_log(), "#8316: the server logs the missing purpose")
    impostor = start_server(1, expect=0, config={**build_tls_files("client"), **VERIFY})
    wait_until(
        lambda: "not server.dc1.consul" in head.read_log(),
        "#11207: the leader says why a server with a client's certificate gets no vote",
    )
    assert list_voters(head) == [head.address], "#11207: a server with a client's certificate gets no vote"
    head.kill()
    impostor.kill()

    # Two datacenters under a CA with name constraints. The second one's certificate has only its own name.
    for command in (
        "ca create -name-constraint -additional-name-constraint example.com",
        "cert create -server -dc dc1 -additional-dnsname a.example.com",
    ):
        subprocess.run([get_binary(), "tls", *command.split()], check=True, capture_output=True)
    for name, made in ("limited", "consul-agent-ca"), ("one", "dc1-server-consul-0"):
        write_file(f"{name}.pem", Path(f"{made}.pem").read_text())
        write_file(f"{name}.key", Path(f"{made}-key.pem").read_text())
    issue_certificate("two", "two", "subjectAltName=DNS:server.dc2.consul", "limited")
    issue_certificate("outside", "outside", SERVER + ",DNS:a.example.org", "limited")
    one = Agent(config={**build_tls_files("one", "limited"), **VERIFY})
    two = Agent(
        "-datacenter",
        "dc2",
        "-retry-join-wan",
        one.address,
        host=1,
        config={**build_tls_files("two", "limited"), **VERIFY},
    )
    wait_until(
        lambda: try_write(one, "k?dc=dc2") and try_write(two, "k?dc=dc1"),
        "#5357: each datacenter is verified by its own name",
    )
    assert not try_tls_request(one, RPC_PORT, "outside"), (
        "#11207: a certificate with a name outside the constraints is rejected"
    )
    wait_until(lambda: "a.example.org" in one.read_log(), "#11207: the log has the name that the constraints exclude")
    one.kill()
    two.kill()

    issue_certificate("rsa", "rsa", SERVER, "root", key=("-newkey", "rsa:2048"))
    parameters = run_openssl("ecparam", "-name", "prime256v1")
    for form, name, key in (
        ("PKCS #8", "rsa", Path("rsa.key").read_text()),
        ("PKCS #1", "rsa", run_openssl("rsa", "-in", "rsa.key", "-traditional")),
        ("SEC 1 behind its parameters", "good", parameters + run_openssl("ec", "-in", "good.key")),
    ):
        bundle = write_file("bundle", key + Path(f"{name}.pem").read_text())
        agent = Agent(config={**build_tls_files(name), "cert_file": bundle, "key_file": bundle})
        assert try_tls_request(agent, RPC_PORT) == Path(f"{name}.pem").read_text(), (
            f"#575: the agent loads a key in {form} from the file of its certificate"
        )
        agent.kill()
