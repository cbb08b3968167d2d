"""One wrong file and a reload: services were lost.

Expected: the command says what is wrong and exits with 1, the agent goes on with what it had; with the file repaired
the next reload works.

https://github.com/hashicorp/consul/issues/6444
https://github.com/hashicorp/consul/pull/6445
"""

from harness.agents import Agent


def test_reload_of_broken_files():
    agent = Agent(config={"service": {"name": "old", "port": 1, "check": {"ttl": "1h", "status": "passing"}}})
    agent.put("/v1/agent/service/register", {"Name": "http", "Port": 1})
    for bad in (
        '{"service": {"name": "new", "port": 1}',
        {"service": {"name": "new", "prot": 1}},
        {"service": {"name": "new", "check": {"args": ["x"]}}},
        {"service": {"port": 1}},
        {"services": [{"name": "new"}, {"name": "new2", "check": {"http": "x"}}]},
    ):
        agent.configure(bad, name="z")
        got = agent.run_cli("reload")
        assert got.returncode == 1 and got.err.strip(), f"the reload rejects {bad}"
        assert (
            set(agent.get("/v1/agent/services").json) == {"old", "http"}
            and agent.get("/v1/health/service/old?passing").json
        ), "a failed reload changes no service"
    agent.configure({"service": {"name": "new", "port": 1}}, name="z")
    assert agent.run_cli("reload").returncode == 0 and set(agent.get("/v1/agent/services").json) == {
        "old",
        "http",
        "new",
    }, "the reload works after the file is repaired"
