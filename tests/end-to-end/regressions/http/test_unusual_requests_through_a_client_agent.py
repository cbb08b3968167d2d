"""These requests are in no recording and no public report. Consul 1.7.3 responds as this test expects."""

import time

from harness.clusters import start_client, start_cluster
from harness.waiting import wait_until


def test_unusual_requests_through_a_client_agent():
    start_cluster(1)
    agent = start_client(1, config={"log_level": "debug"})
    # An error while the agent joined must not suppress the line below.
    time.sleep(1)
    agent.put("/v1/kv/k", "v")
    got = agent.get("/v1/kv/k?index=1&wait=1200h")
    assert got.status == 200, "a long wait is cut to max_query_time"
    got = agent.put("/v1/operator/autopilot/configuration?cas=&token=secret", {"MinQuorum": 7})
    assert got.status == 400, "an empty cas is rejected"
    request = "method=PUT url=/v1/operator/autopilot/configuration?cas from="
    wait_until(lambda: f"[ERROR] agent.http: Request error: {request}" in agent.read_log(), "the error is logged")
    wait_until(
        lambda: f"[DEBUG] agent.http: Request finished: {request}" in agent.read_log(),
        "the debug log names the request",
    )
    assert "=secret" not in agent.read_log(), "the log does not contain the token"
