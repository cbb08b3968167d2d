"""Applications that use up limits.request_limits must not keep the operator from repairing the cluster."""

from harness.waiting import wait_until


def test_rate_limit_spares_the_operator(agent):
    agent.configure({"limits": {"request_limits": {"mode": "enforcing", "read_rate": 0.01, "write_rate": 0.01}}})
    agent.manage("PUT", "/v1/agent/reload")
    wait_until(lambda: agent.get("/v1/kv/a").status == 429, "reads are rejected")
    wait_until(lambda: agent.put("/v1/kv/a").status == 503, "writes are rejected")
    agent.manage("GET", "/v1/operator/raft/configuration")
    path = "/v1/operator/autopilot/configuration"
    agent.manage("PUT", path, agent.manage("GET", path))
