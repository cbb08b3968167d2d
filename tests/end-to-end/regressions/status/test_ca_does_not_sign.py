"""A root rotation makes a client agent renew its certificate, but the CA's rate limit rejects every request.

Expected: `status` on the server names the CA, its error and the time that is left, until the CA signs again.
"""

import pytest

from harness.acl import READ_ALL, build_token_header
from harness.machines import Machine
from harness.waiting import wait_until
from regressions.status.findings import (
    MACHINE_CONFIG,
    read_findings,
    start_single_server,
    wait_for_status,
    wait_until_cleared,
)


@pytest.mark.full(reason="a rate limit is reported after 45 seconds, and the agent retries after a random pause")
def test_ca_does_not_sign():
    agent = start_single_server()
    worker = Machine(1, "c1", MACHINE_CONFIG)
    worker.set_up("join", agent.join_tokens[1])
    worker.start()

    def configure_ca(**settings):
        stored = agent.manage("GET", "/v1/connect/ca/configuration")["Config"]
        agent.manage("PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {**stored, **settings}})

    configure_ca(CSRMaxPerSecond=0.000001)
    agent.manage("GET", "/v1/agent/connect/ca/leaf/last-allowed-request")
    configure_ca(PrivateKeyType="ec", PrivateKeyBits=384)
    wait_until(lambda: "could not renew" in worker.read_log(), "a renewal fails")
    wait_for_status(
        agent,
        2,
        r"The CA \(provider consul\) does not sign .* expires in 71 h.*on c1 .*Rate limit",
        "status reports the CA within a minute",
    )
    got = read_findings(agent, build_token_header(agent.create_token(READ_ALL)))
    assert got == [], "the finding needs operator:read"

    configure_ca(CSRMaxPerSecond=50)
    # Any signature ends the agent's report, and this request does not wait for the next retry.
    worker.manage("GET", "/v1/agent/connect/ca/leaf/web")
    agent.manage("GET", "/v1/agent/connect/ca/leaf/web")
    wait_until_cleared(agent, "ca-signing", "the finding disappears when the CA signs")
