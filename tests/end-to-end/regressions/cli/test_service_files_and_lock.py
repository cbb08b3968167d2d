"""Expected: `services register` makes of a file what an agent makes of it; the shortest timeout takes a free lock;
an address may lack its host.

https://github.com/hashicorp/consul/issues/12998 (a file whose checks have IDs)
https://github.com/hashicorp/consul/issues/780 (try a lock once)
"""

from harness.agents import Agent

SERVICES = """
service { name = "twice" check { ttl = "1h" notes = "1" } check { ttl = "1h" notes = "2" } checks { ttl = "1h" notes = "3" } }
service { name = "passing" weights { passing = 5 } meta { a = "1" A = "2" } meta { id = "3" } }
service { name = "warning" weights { warning = 5 } check = [{ ttl = "1h" }] }
service { name = "both" check { ttl = "1h" notes = "1" } checks = [{ ttl = "1h" notes = "2" }] }
service { name = "ids" check { id = "one" ttl = "1h" token = "t" } checks = [{ id = "two" ttl = "1h" }] }
"""


def test_service_files_and_lock():
    reader, target = Agent(config=SERVICES, suffix="hcl", host=1), Agent()
    got = target.run_cli("services", "register", reader.config_dir)
    assert got.returncode == 0, "the file is registered"
    for path in ("/v1/agent/services", "/v1/agent/checks"):
        seen, wanted = (
            {key: {**it, "Node": ""} for key, it in agent.get(path).json.items()} for agent in (target, reader)
        )
        assert len(wanted) >= 4 and seen == wanted, f"{path} is as at the agent that read the file: {seen}"

    for holders in ("1", "2"):
        got = target.run_cli("lock", "-timeout=1ns", "-n", holders, f"job{holders}", "echo ran")
        assert got.out == "ran\n", f"a free lock for {holders} is taken"

    got = target.run_cli("members", "-http-addr=")
    assert got.returncode == 0, "an empty address counts as no address"
    got = target.run_cli("members", "-http-addr=:1")
    assert "dial tcp 127.0.0.1:1" in got.err, "a port without a host means the local host"
