"""A client agent cannot serve DNS or sync a service. Expected: every agent reports it, to tokens that may read the node and the service."""

# full: five agents, and a new server becomes a voter only after ten seconds
from verdicts import *

(server, *_), (broken, other) = healthy_cluster(clients=2)

server.cli("settings", "dns", "off")
reports(
    other,
    2,
    r"DNS cannot resolve services on .*praetor settings dns on",
    "a cluster without its DNS token is reported with the repair",
)
server.cli("settings", "dns", "on")
green(other, "with the cluster's DNS token")

own = server.token(READ_ALL)
broken.configure({"acl": {"tokens": {"dns": own["SecretID"]}}}, name="z-dns")
broken.cli("reload")
check(until(lambda: status(broken.dig("consul.service.consul")) == "NOERROR"), "DNS works")
server.manage("DELETE", f"/v1/acl/token/{own['AccessorID']}")
reports(
    other,
    3,
    r"DNS cannot resolve services on c1\..*does not exist.*set-agent-token dns",
    "a deleted DNS token is reported with its repair",
)
check("DNS cannot resolve services. The ACL token of DNS does not exist" in broken.output(), "and is logged")
broken.cli("acl", "set-agent-token", "dns", server.token(READ_ALL)["SecretID"])
green(other, "with a new DNS token")

broken.configure({"service": {"name": "api", "port": 80}}, name="api")
broken.cli("reload")
reports(
    other,
    3,
    r"The service api on c1 cannot be synced.*service:write",
    "a rejected service is reported with its node and the reason",
)
check(
    "no instance in the catalog" in other.cli("health", "api").err,
    "health does not blame a token that can read everything",
)
for rules in ('node_prefix "" { policy = "read" }', 'service_prefix "" { policy = "read" }'):
    for agent in (broken, other):
        check(
            (got := findings(agent, header(server.token(rules)))) == [],
            f"{agent.node} hides it from a token with only {rules}",
            got,
        )

broken.configure({"service": {"name": "api", "port": 80, "token": service_token(server, "api")}}, name="api")
broken.cli("reload")
reloaded = time.monotonic()
until(lambda: server.manage("GET", "/v1/catalog/service/api"))
check(
    time.monotonic() - reloaded < 15,
    "the reload syncs the service without waiting a minute for the next anti-entropy sync",
)
green(other, "with a token for the service")
done()
