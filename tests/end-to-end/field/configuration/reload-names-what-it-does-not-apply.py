"""https://github.com/hashicorp/consul/issues/1227 , https://github.com/hashicorp/consul/issues/442 , https://github.com/hashicorp/consul/issues/3435 ,
https://github.com/hashicorp/consul/issues/1225 , https://github.com/hashicorp/consul/issues/21270
An operator changes a setting and reloads. Expected: it takes effect, or the log names it as one that needs a restart, without its value. A file that is
skipped for its name is logged too.
"""

from field import *

KEY = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="
agent = Agent(config={"service": {"name": "web"}})


def reload(config, **file):
    """What the agent logs for a reload of a further file."""
    start = len(agent.output())
    agent.configure(config, **{"name": "b", **file})
    check(agent.put("/v1/agent/reload").status == 200, f"reloaded: {config}", agent.output()[start:])
    return lambda: agent.output()[start:]


def names(log, key):
    return until(lambda: re.search(rf"restart.*key={re.escape(key)}\b", log()))


log = reload({"dns_config": {"service_ttl": {"*": "7s"}}})
check(
    until(lambda: [it[1] for it in section(agent.dig("web.service.consul"), "ANSWER")] == ["7"])
    and "restart" not in log(),
    "1225: a TTL of DNS applies",
    log(),
)
log = reload({"enable_script_checks": True})
check(names(log, "enable_script_checks"), "3435: script checks need a restart", log())
log = reload({"encrypt": KEY, "acl": {"enabled": True, "default_policy": "deny"}})
check(
    all(names(log, it) for it in ("encrypt", "acl.enabled", "acl.default_policy")) and KEY not in log(),
    "442: so do the gossip key and access control",
    log(),
)
log = reload({"ports": {"dns": 8653}, "http_config": {"block_endpoints": ["/v1/kv"]}, "retry_join": ["127.0.0.9"]})
check(
    all(names(log, it) for it in ("ports.dns", "http_config.block_endpoints", "retry_join")),
    "1227: and ports, blocked endpoints and joins",
    log(),
)
log = reload({"service": {"name": "db"}}, name="db", suffix="conf")
check(until(lambda: "db.conf" in log()), "21270: a file with another extension is named", log())
done()
