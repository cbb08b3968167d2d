"""Under default deny, DNS has no token and a service's file has none. No name resolves, and the service never reaches the catalog.
Expected: the status of that agent has a finding for each, and the log has one line about DNS."""

from acl import *

agent = AclAgent(config={**acl_config(), "services": [{"name": "orphan", "port": 80}]})
kinds = lambda: {it["Kind"]: it for it in agent.manage("GET", "/v1/praetor/status")["Findings"]}
check(status(agent.dig("consul.service.consul")) == "NXDOMAIN", "DNS resolves nothing")
check("no ACL token" in kinds().get("dns", {}).get("Detail", ""), "status says that DNS has no token", kinds())
check(
    until(lambda: "orphan" in kinds().get("unsynced", {}).get("Problem", "")),
    "status names the service that the catalog rejects",
    kinds(),
)
check(until(lambda: "DNS cannot resolve services" in agent.output()), "the log says that DNS has no token")

agent.configure({**acl_config({"dns": "root"}), "services": [{"name": "orphan", "port": 80, "token": "root"}]})
agent.root_cli("reload")
check(until(lambda: not {"dns", "unsynced"} & set(kinds())), "both findings are gone after the repair", kinds())
check(agent.output().count("DNS cannot resolve services") == 1, "the log has the line about DNS only once")
done()
