"""https://github.com/hashicorp/consul/pull/10964 , https://github.com/hashicorp/consul/issues/1986 , https://github.com/hashicorp/vault/issues/2634
Private authorities issue by an intermediate certificate. Expected: agents, the command line, a health check and curl connect, the second time as the
first, whether ca_file has the root or only the intermediate. A certificate that repeats the root's issuer and serial number is refused, and an
agent starts without reading the authorities of the machine.
"""

from cluster import *
from pki import *

AGENT = "subjectAltName=DNS:server.dc1.consul,IP:" + address() + "\nauthorityKeyIdentifier=keyid"


def tls(authority):
    return {
        "ca_file": f"{PKI}/{authority}.pem",
        "cert_file": f"{PKI}/chain.pem",
        "key_file": f"{PKI}/agent.key",
        "verify_incoming": True,
        "verify_outgoing": True,
        "verify_server_hostname": True,
        "ports": {"https": 8501},
    }


def curl(certificate, key, *urls):
    return subprocess.run(
        [
            "curl",
            "-sS",
            "--http1.1",
            "-H",
            "Connection: close",
            "--cacert",
            f"{PKI}/root.pem",
            "--cert",
            f"{PKI}/{certificate}",
            "--key",
            f"{PKI}/{key}",
            *urls,
        ],
        capture_output=True,
        text=True,
    )


issue("root", "root", AUTHORITY)
middle = issue("middle", "middle", AUTHORITY, "root", "2")
write(f"{PKI}/chain.pem", issue("agent", "agent", AGENT, "middle", "3") + middle)
write(f"{PKI}/long.pem", open(f"{PKI}/chain.pem").read() + middle * 110)
issue("forger", "root", AUTHORITY)
issue("alike", "agent", AGENT, "forger")
url = f"https://{address()}:8501/v1/status/leader"

for authority in "root", "middle":
    a = Agent(config=tls(authority))
    b = client(1, config={**tls(authority), "enable_agent_tls_for_checks": True, "server_name": "server.dc1.consul"})
    check(b.put("/v1/kv/k", "v").status == 200, f"{authority}: a client agent calls the server")
    check(
        b.get("/v1/health/service/consul?index=1").status == 200
        and b.cli("snapshot", "save", f"{PKI}/snap").returncode == 0,
        f"{authority}: and opens further connections",
        a.output()[-300:],
    )
    for number in 1, 2:
        b.put("/v1/agent/check/register", {"ID": f"c{number}", "Name": "own", "HTTP": url, "Interval": "1s"})
        probed = until(lambda: (it := b.get("/v1/agent/checks").json[f"c{number}"])["Output"] and it)
        check(probed["Status"] == "passing", f"{authority}: health check {number} passes", probed)
    got = a.cli(
        "members",
        f"-http-addr=https://{a.host}:8501",
        "-ca-file",
        f"{PKI}/{authority}.pem",
        "-client-cert",
        f"{PKI}/chain.pem",
        "-client-key",
        f"{PKI}/agent.key",
    )
    check(got.returncode == 0, f"{authority}: the command line sends its intermediate certificate", got.err)
    got = curl("chain.pem", "agent.key", url, url, url)
    check(got.stdout.count(":8300") == 3, f"{authority}: curl connects three times", got.stderr)
    got = curl("alike.pem", "alike.key", url)
    check(
        got.returncode and until(lambda: "signed by unknown authority" in a.output()),
        f"{authority}: the look-alike is refused",
        got.stdout,
    )
    got = curl("long.pem", "agent.key", url)
    check(
        got.returncode,
        f"{authority}: HTTPS refuses a valid chain with more than 32 KiB of further certificates",
        got.stdout,
    )
    subprocess.run(
        [
            "openssl",
            "s_client",
            "-connect",
            f"{a.host}:8300",
            "-cert",
            "agent.pem",
            "-key",
            "agent.key",
            "-cert_chain",
            "long.pem",
        ],
        cwd=PKI,
        stdin=subprocess.DEVNULL,
        capture_output=True,
    )
    check(
        until(lambda: "a TLS handshake of more than" in a.output()),
        f"{authority}: and so does the server port",
        a.output()[-300:],
    )
    b.stop(signal.SIGKILL), a.stop(signal.SIGKILL)

# Opening a pipe without a writer never ends.
os.mkfifo(f"{PKI}/roots")
check(
    Agent(config=tls("root"), env={"SSL_CERT_FILE": f"{PKI}/roots"}).ready(),
    "an agent starts without reading the authorities of the machine",
)
done()
