"""The keys that verify servers decide which servers a client agent calls, in each of the places where they can be written (tests/support/surface/core.tsv)."""

from field import *

folder = temp()
for command in (["ca", "create"], ["cert", "create", "-client"]):
    subprocess.run([BINARY, "tls", *command], cwd=folder, check=True, capture_output=True)
files = {
    "ca_file": folder + "/consul-agent-ca.pem",
    "cert_file": folder + "/dc1-client-consul-0.pem",
    "key_file": folder + "/dc1-client-consul-0-key.pem",
}


def write_through(config):
    """The answer to a write through a new client agent, once that agent has a server to call."""
    name = f"client{len(AGENTS)}"
    client = Agent(
        role=(),
        which=1,
        node=name,
        wait=False,
        config={"start_join": [server.host], "performance": {"rpc_hold_timeout": "1ms"}, **config},
    )

    def answer():
        try:
            written = client.put("/v1/kv/k", "v")
            return "No known Consul servers" not in written.text and written
        except OSError:
            return client.process.poll() is not None and sys.exit("the agent ended:\n" + client.output())

    written = until(answer)
    client.stop(signal.SIGKILL)
    return written


def calls(config, what):
    answer = write_through(config)
    check(answer.status == 200, what, answer)


def refuses(config, reason, what):
    answer = write_through(config)
    check(answer.status == 500 and reason in answer.text, what, answer)


server = Agent()
calls(files, "without the keys a server without TLS is called")
refuses({**files, "verify_outgoing": True}, "rpc error getting client", "verify_outgoing refuses a server without TLS")
refuses(
    {"tls": {"defaults": {**files, "verify_outgoing": True}}},
    "rpc error getting client",
    "so does tls.defaults.verify_outgoing",
)
calls({"tls": {"https": {**files, "verify_outgoing": True}}}, "tls.https.verify_outgoing does not apply to servers")
server.stop(signal.SIGKILL)

server = Agent(config=files)
calls({**files, "verify_outgoing": True}, "verify_outgoing accepts a server that has the certificate of a client")
refuses({**files, "verify_server_hostname": True}, "not server.dc1.consul", "verify_server_hostname refuses it")

agent = Agent(role=(), which=2, wait=False, config={"tls": {"https": {"verify_outgoing": True}}})
check(
    until(agent.process.poll) and "VerifyOutgoing set, and no CA" in agent.output(),
    "tls.https.verify_outgoing needs an authority",
    agent.output(),
)
done()
