"""The status metrics name a service only if the token may read the service, and say when they are incomplete."""

from verdicts import *

server = Machine(0, "s1")
server.init()
for name in ("billing", "web"):
    failing = {"Name": name, "ServiceID": name, "Status": "critical"}
    registration = {"Node": "n", "Address": "10.0.0.1", "Service": {"Service": name}, "Check": failing}
    server.manage("PUT", "/v1/catalog/register", registration)

AGENT = 'agent_prefix "" { policy = "read" } '
scrape = lambda rules: server.get("/v1/praetor/status?format=prometheus", headers=header(server.token(rules)))
check(scrape(READ_ALL).status == 403, "the metrics need agent:read")
for rules, services in (
    ("", set()),
    ('node "n" { policy = "read" } service "web" { policy = "read" }', {"web"}),
    (READ_ALL, {"billing", "web"}),
):
    text = scrape(AGENT + rules).text
    for metric in ("praetor_findings", "praetor_service_instances"):
        named = set(re.findall(rf'{metric}.*service_name="(\w+)"', text)) - {"consul"}
        check(named == services, f"{metric} names {sorted(services)}", text)
    check(('kind="partial"' in text) == (rules != READ_ALL), "a finding says whether services may be hidden", text)
done()
