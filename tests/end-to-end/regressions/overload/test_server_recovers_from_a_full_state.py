"""Users of etcd have reported these problems with its space quota. The state quota must not have them."""

from harness.agents import Agent

VALUE = "x" * 100_000


def test_server_recovers_from_a_full_state():
    agent = Agent(config={"limits": {"state_max_size_mb": 1}})

    def write_entry(key):
        return agent.put(f"/v1/kv/{key}", VALUE)

    def fill(prefix):
        last = [write_entry(f"{prefix}/{n}") for n in range(15)][-1]
        assert last.status == 500 and "quota" in last.text, "the state reaches its quota"
        return last

    # https://github.com/etcd-io/etcd/issues/7986: a client that rewrote its status every second used up the quota.
    statuses = {write_entry("status").status for _ in range(30)}
    assert statuses == {200}, "rewriting one KV entry does not use up the quota"

    # https://github.com/etcd-io/etcd/issues/11947: the error made the operator look for a full disk.
    rejection = fill("first")
    assert "limits.state_max_size_mb" in rejection.text, "the error names the setting"

    # https://github.com/k3s-io/k3s/issues/4787: a server with a full database did not start.
    agent.kill()
    agent.start()
    assert agent.get("/v1/kv/first/0?raw&consistent").text == VALUE, (
        "a server with a full state restarts and serves reads"
    )
    assert "quota" in write_entry("new").text, "the quota still applies after the restart"

    # https://github.com/etcd-io/etcd/issues/17318: writes still failed after the database had shrunk.
    agent.request("DELETE", "/v1/kv/first/?recurse")
    assert write_entry("after-deletion").status == 200, "a write succeeds directly after a deletion"

    # https://github.com/etcd-io/etcd/issues/13716: changing the quota did not bring the cluster back.
    fill("second")
    agent.configure({"limits": {"state_max_size_mb": 2}})
    agent.put("/v1/agent/reload")
    assert write_entry("after-reload").status == 200, "a write succeeds directly after the quota was raised"
