"""The keys that verify servers decide which servers a client agent calls, in each of the places where they can be
written (tests/support/surface/core.tsv).
"""

import itertools
import subprocess

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.waiting import wait_until


def test_settings_of_outgoing_connections():
    directory = make_directory()
    for command in (["ca", "create"], ["cert", "create", "-client"]):
        subprocess.run([get_binary(), "tls", *command], cwd=directory, check=True, capture_output=True)
    files = {
        "ca_file": directory + "/consul-agent-ca.pem",
        "cert_file": directory + "/dc1-client-consul-0.pem",
        "key_file": directory + "/dc1-client-consul-0-key.pem",
    }
    numbers = itertools.count(1)

    def write_through(config):
        """The response to a write through a new client agent, once that agent has a server to call."""
        name = f"client{next(numbers)}"
        client = Agent(
            role=(),
            host=1,
            node=name,
            wait=False,
            config={"start_join": [server.address], "performance": {"rpc_hold_timeout": "1ms"}, **config},
        )

        def try_put():
            client.assert_running()
            written = client.put("/v1/kv/k", "v")
            return "No known Consul servers" not in written.text and written

        written = wait_until(try_put, "the client agent knows a server", retry_on=OSError)
        client.kill()
        return written

    def assert_called(config, what):
        response = write_through(config)
        assert response.status == 200, what

    def assert_rejected(config, reason, what):
        response = write_through(config)
        assert response.status == 500 and reason in response.text, what

    server = Agent()
    assert_called(files, "without the keys a server without TLS is called")
    assert_rejected(
        {**files, "verify_outgoing": True}, "rpc error getting client", "verify_outgoing rejects a server without TLS"
    )
    assert_rejected(
        {"tls": {"defaults": {**files, "verify_outgoing": True}}},
        "rpc error getting client",
        "tls.defaults.verify_outgoing rejects a server without TLS",
    )
    assert_called(
        {"tls": {"https": {**files, "verify_outgoing": True}}}, "tls.https.verify_outgoing does not apply to servers"
    )
    server.kill()

    server = Agent(config=files)
    assert_called(
        {**files, "verify_outgoing": True}, "verify_outgoing accepts a server that has the certificate of a client"
    )
    assert_rejected(
        {**files, "verify_server_hostname": True},
        "not server.dc1.consul",
        "verify_server_hostname rejects a server that has the certificate of a client",
    )

    agent = Agent(role=(), host=2, wait=False, config={"tls": {"https": {"verify_outgoing": True}}})
    wait_until(agent.popen.poll, "the agent without a CA exits with an error")
    assert "VerifyOutgoing set, and no CA" in agent.read_log(), "tls.https.verify_outgoing needs a CA"
