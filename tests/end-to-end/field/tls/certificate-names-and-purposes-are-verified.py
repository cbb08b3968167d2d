"""https://github.com/hashicorp/consul/issues/3641 , https://github.com/hashicorp/consul/issues/3613 , https://github.com/hashicorp/consul/pull/4780 ,
https://github.com/hashicorp/consul/issues/214 , https://github.com/hashicorp/consul/pull/8316 , https://github.com/hashicorp/consul/issues/11207 ,
https://github.com/hashicorp/consul/issues/5357 , https://github.com/hashicorp/consul-k8s/issues/575
Certificates that operators made with their own tools. Expected: those with the server's name and both purposes work, and for each other one a log says
what it lacks.
"""

# full: it starts twenty agents.
from cluster import *
from pki import *

VERIFY = {"verify_incoming": True, "verify_outgoing": True, "verify_server_hostname": True}
SERVER = "subjectAltName=DNS:server.dc1.consul"
issue("root", "root", AUTHORITY)
issue("client", "client", "subjectAltName=DNS:client.dc1.consul", "root")


def stop_all():
    for it in AGENTS:
        it.stop(signal.SIGKILL)


def trial(what, extensions, refusal=None, subject="server", keys=None):
    """A client agent calls a server whose certificate has these extensions."""
    issue("server", subject, extensions, "root")
    Agent(config={**files("server"), **VERIFY, **(keys or {})})
    caller = client(1, config={**files("client"), **VERIFY, **(keys or {})}, wait=False)
    if refusal:
        check(until(lambda: re.search(refusal, caller.output())) and not writes(caller), what, caller.output()[-600:])
    else:
        check(until(lambda: writes(caller)), what, caller.output()[-600:])
    stop_all()


trial("3641: a wildcard covers the server's name", "subjectAltName=DNS:*.dc1.consul")
trial(
    "3641: server_name does not replace that name",
    "subjectAltName=DNS:*.consul.foo",
    r"valid for \*\.consul\.foo, not server\.dc1\.consul",
    keys={"server_name": "one.consul.foo"},
)
trial(
    "3613: the common name is no host name",
    "subjectAltName=email:a@example.com",
    "x509: .*(Common Name|not valid for any names)",
    "server.dc1.consul",
)
trial(
    "4780: the name follows the domain, without its final dot",
    "subjectAltName=DNS:server.dc1.consul.labs",
    keys={"domain": "consul.labs."},
)
trial(
    "214: without verify_server_hostname any name will do",
    "subjectAltName=DNS:other",
    keys={"verify_server_hostname": False},
)
trial("8316: a server needs the purpose of servers", SERVER + "\nextendedKeyUsage=clientAuth", "incompatible key usage")

issue("good", "good", SERVER, "root")
issue("half", "half", SERVER + "\nextendedKeyUsage=serverAuth", "root")
head = Agent(config={**files("good"), **VERIFY})
check(
    not served(head, RPC, "half") and until(lambda: "incompatible key usage" in head.output()),
    "8316: and a caller that of clients",
    head.output()[-600:],
)
server(1, expect=0, config={**files("client"), **VERIFY})
check(
    until(lambda: "not server.dc1.consul" in head.output()) and voters(head) == [head.host],
    "11207: the leader says why a server with a client's certificate gets no vote",
    head.output()[-600:],
)
stop_all()

# Two datacenters under an authority with name constraints. The second one's certificate has only its own name.
for command in (
    "ca create -name-constraint -additional-name-constraint example.com",
    "cert create -server -dc dc1 -additional-dnsname a.example.com",
):
    subprocess.run([BINARY, "tls", *command.split()], cwd=PKI, check=True, capture_output=True)
for name, made in ("limited", "consul-agent-ca"), ("one", "dc1-server-consul-0"):
    write(f"{PKI}/{name}.pem", read(f"{made}.pem")), write(f"{PKI}/{name}.key", read(f"{made}-key.pem"))
issue("two", "two", "subjectAltName=DNS:server.dc2.consul", "limited")
issue("outside", "outside", SERVER + ",DNS:a.example.org", "limited")
one = Agent(config={**files("one", "limited"), **VERIFY})
two = Agent("-datacenter", "dc2", "-retry-join-wan", one.host, which=1, config={**files("two", "limited"), **VERIFY})
check(
    until(lambda: writes(one, "k?dc=dc2") and writes(two, "k?dc=dc1")),
    "5357: each datacenter is verified by its own name",
    one.output()[-600:],
)
check(
    not served(one, RPC, "outside") and until(lambda: "a.example.org" in one.output()),
    "11207: the log has the name that the constraints exclude",
    one.output()[-600:],
)
stop_all()

issue("rsa", "rsa", SERVER, "root", key=("-newkey", "rsa:2048"))
parameters = openssl("ecparam", "-name", "prime256v1")
for form, name, key in (
    ("PKCS #8", "rsa", read("rsa.key")),
    ("PKCS #1", "rsa", openssl("rsa", "-in", "rsa.key", "-traditional")),
    ("SEC 1 behind its parameters", "good", parameters + openssl("ec", "-in", "good.key")),
):
    bundle = write(f"{PKI}/bundle", key + read(f"{name}.pem"))
    agent = Agent(config={**files(name), "cert_file": bundle, "key_file": bundle})
    check(served(agent, RPC) == read(f"{name}.pem"), f"575: a key in {form}, in one file with its certificate")
    stop_all()
done()
