"""A service in a file with both `check` and `checks`.

Expected, as Consul 1.7.3 does in either order of the keys: `checks` are numbered first (the API has the other
order). Scripts that feed a TTL check name it by that number.
"""

from harness.agents import Agent


def test_service_file_numbers_check_after_checks():
    for order in ("check", "checks"), ("checks", "check"):
        parts = {
            "check": {"name": "single", "ttl": "9m"},
            "checks": [{"name": "l1", "ttl": "9m"}, {"name": "l2", "ttl": "9m"}],
        }
        agent = Agent(config={"service": {"name": "f", **{it: parts[it] for it in order}}})
        got = {key: it["Name"] for key, it in agent.get("/v1/agent/checks").json.items()}
        assert got == {"service:f:1": "l1", "service:f:2": "l2", "service:f:3": "single"}, (
            f"`checks` are numbered first with the keys in the order {order}"
        )
        agent.kill()
