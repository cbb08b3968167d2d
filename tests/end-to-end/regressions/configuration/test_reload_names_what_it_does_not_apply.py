"""An operator changes a setting and reloads.

Expected: it takes effect, or the log names it as one that needs a restart, without its value. A file that is skipped
for its name is logged too.

https://github.com/hashicorp/consul/issues/1227
https://github.com/hashicorp/consul/issues/442
https://github.com/hashicorp/consul/issues/3435
https://github.com/hashicorp/consul/issues/1225
https://github.com/hashicorp/consul/issues/21270
"""

import re

from harness.agents import Agent
from harness.dns import parse_section
from harness.waiting import wait_until

KEY = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="


def wait_for_restart_notice(log, key):
    wait_until(
        lambda: re.search(rf"restart.*key={re.escape(key)}\b", log()), f"the log says that {key} needs a restart"
    )


def test_reload_names_what_it_does_not_apply():
    agent = Agent(config={"service": {"name": "web"}})

    def reload(config, **file):
        """Reloads with a further file. Returns a function that reads what the agent has logged since."""
        start = len(agent.read_log())
        agent.configure(config, **{"name": "b", **file})
        assert agent.put("/v1/agent/reload").status == 200, f"the agent reloads {config}"
        return lambda: agent.read_log()[start:]

    log = reload({"dns_config": {"service_ttl": {"*": "7s"}}})
    wait_until(
        lambda: [it[1] for it in parse_section(agent.dig("web.service.consul"), "ANSWER")] == ["7"],
        "#1225: a TTL of DNS applies",
        show=log,
    )
    assert "restart" not in log(), "#1225: a DNS TTL needs no restart"
    log = reload({"enable_script_checks": True})
    wait_for_restart_notice(log, "enable_script_checks")  # Issue 3435
    log = reload({"encrypt": KEY, "acl": {"enabled": True, "default_policy": "deny"}})
    for key in ("encrypt", "acl.enabled", "acl.default_policy"):  # Issue 442
        wait_for_restart_notice(log, key)
    assert KEY not in log(), "the log does not contain the gossip key"
    log = reload({"ports": {"dns": 8653}, "http_config": {"block_endpoints": ["/v1/kv"]}, "retry_join": ["127.0.0.9"]})
    for key in ("ports.dns", "http_config.block_endpoints", "retry_join"):  # Issue 1227
        wait_for_restart_notice(log, key)
    log = reload({"service": {"name": "db"}}, name="db", suffix="conf")
    wait_until(lambda: "db.conf" in log(), "#21270: a file with another extension is named", show=log)
