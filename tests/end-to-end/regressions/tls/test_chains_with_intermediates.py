"""Private CAs issue by an intermediate certificate.

Expected: agents, the command line, a health check and curl connect, the second time as the first, whether ca_file
has the root or only the intermediate. A certificate that repeats the root's issuer and serial number is rejected,
and an agent starts without reading the CAs of the host.

https://github.com/hashicorp/consul/pull/10964
https://github.com/hashicorp/consul/issues/1986
https://github.com/hashicorp/vault/issues/2634
"""

import os
import subprocess

from harness.agents import Agent
from harness.clusters import start_client
from harness.files import write_file
from harness.hosts import get_address
from harness.pki import CA_EXTENSIONS, issue_certificate
from harness.waiting import wait_until

AGENT = "subjectAltName=DNS:server.dc1.consul,IP:" + get_address() + "\nauthorityKeyIdentifier=keyid"


def build_config(ca):
    return {
        "ca_file": f"{ca}.pem",
        "cert_file": "chain.pem",
        "key_file": "agent.key",
        "verify_incoming": True,
        "verify_outgoing": True,
        "verify_server_hostname": True,
        "ports": {"https": 8501},
    }


def run_curl(certificate, key, *urls):
    return subprocess.run(
        [
            "curl",
            "-sS",
            "--http1.1",
            "-H",
            "Connection: close",
            "--cacert",
            "root.pem",
            "--cert",
            f"{certificate}",
            "--key",
            f"{key}",
            *urls,
        ],
        capture_output=True,
        text=True,
    )


def test_chains_with_intermediates():
    issue_certificate("root", "root", CA_EXTENSIONS)
    middle = issue_certificate("middle", "middle", CA_EXTENSIONS, "root", "2")
    write_file("chain.pem", issue_certificate("agent", "agent", AGENT, "middle", "3") + middle)
    write_file("long.pem", open("chain.pem").read() + middle * 110)
    issue_certificate("forger", "root", CA_EXTENSIONS)
    issue_certificate("alike", "agent", AGENT, "forger")
    url = f"https://{get_address()}:8501/v1/status/leader"

    for ca in "root", "middle":
        agent = Agent(config=build_config(ca))
        client = start_client(
            1, config={**build_config(ca), "enable_agent_tls_for_checks": True, "server_name": "server.dc1.consul"}
        )
        assert client.put("/v1/kv/k", "v").status == 200, f"{ca}: a client agent calls the server"
        assert (
            client.get("/v1/health/service/consul?index=1").status == 200
            and client.run_cli("snapshot", "save", "snap").returncode == 0
        ), f"{ca}: the client agent opens further connections"
        for number in 1, 2:
            client.put("/v1/agent/check/register", {"ID": f"c{number}", "Name": "own", "HTTP": url, "Interval": "1s"})
            probed = wait_until(
                lambda: (it := client.get("/v1/agent/checks").json[f"c{number}"])["Output"] and it,
                f"the check c{number} runs",
            )
            assert probed["Status"] == "passing", f"{ca}: health check {number} passes: {probed}"
        got = agent.run_cli(
            "members",
            f"-http-addr=https://{agent.address}:8501",
            "-ca-file",
            f"{ca}.pem",
            "-client-cert",
            "chain.pem",
            "-client-key",
            "agent.key",
        )
        assert got.returncode == 0, f"{ca}: the command line sends its intermediate certificate"
        got = run_curl("chain.pem", "agent.key", url, url, url)
        assert got.stdout.count(":8300") == 3, f"{ca}: curl connects three times"
        got = run_curl("alike.pem", "alike.key", url)
        assert got.returncode, f"{ca}: the look-alike is rejected"
        wait_until(
            lambda: "signed by unknown authority" in agent.read_log(),
            f"{ca}: the server logs why it rejects the look-alike",
            show=lambda: got.stdout,
        )
        got = run_curl("long.pem", "agent.key", url)
        assert got.returncode, f"{ca}: HTTPS rejects a valid chain with more than 32 KiB of further certificates"
        subprocess.run(
            [
                "openssl",
                "s_client",
                "-connect",
                f"{agent.address}:8300",
                "-cert",
                "agent.pem",
                "-key",
                "agent.key",
                "-cert_chain",
                "long.pem",
            ],
            stdin=subprocess.DEVNULL,
            capture_output=True,
        )
        wait_until(
            lambda: "a TLS handshake of more than" in agent.read_log(), f"{ca}: the server port rejects the long chain"
        )
        client.kill()
        agent.kill()

    # Opening a pipe without a writer never ends.
    os.mkfifo("roots")
    assert Agent(config=build_config("root"), env={"SSL_CERT_FILE": "roots"}).is_ready(), (
        "an agent starts without reading the CAs of the host"
    )
