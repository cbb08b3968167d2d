"""A node leaves with the last instance of a service, and autopilot removes a dead leader. No check fails afterwards.
Expected: `status` names what was lost and when, until it is back or an operator has dismissed the finding."""

# full: waits for gossip and autopilot to remove a dead server
from verdicts import *

servers, (worker, watcher) = healthy_cluster(clients=2)
for name in ("web", "batch"):
    worker.configure({"service": {"name": name, "port": 80, "token": service_token(watcher, name)}}, name=name)
worker.cli("reload")
check(
    until(lambda: {"web", "batch"} <= set(watcher.manage("GET", "/v1/catalog/services"))),
    "the services are in the catalog",
)

worker.stop()
reports(
    watcher,
    3,
    r"web lost its last instance at 20\S+\.\s+Its node c1 left the cluster",
    "the lost service is named, with the time and the cause",
)
reader = watcher.token('service "batch" { policy = "read" } node_prefix "" { policy = "read" }')
check(
    [it["ID"] for it in findings(watcher, header(reader))] == ["service-lost/batch", "node-left/c1"],
    "a token sees only its own services",
)
check(
    "Permission denied" in watcher.cli("status", "-dismiss", "service-lost/batch", "-token", reader["SecretID"]).err,
    "a reader cannot dismiss",
)
check(watcher.cli("status", "-dismiss", "service-lost/typo").returncode == 1, "an unknown ID is an error")
check(watcher.cli("status", "-dismiss", "service-lost/batch").returncode == 0, "an operator can dismiss")

dead = next(it for it in servers if watcher.get("/v1/status/leader").json.startswith(it.host + ":"))
dead.stop(signal.SIGKILL)
check(until(lambda: len(ask(watcher, "/v1/status/peers") or []) == 2, 0.5), "autopilot removes the dead leader")
lost = rf"The server {dead.node} was lost at 20\S+\.\s+2 of 3 servers remain: one more failure will cause an outage"
reports(watcher, 3, rf"\ACRITICAL  web lost.*{lost}", "the lost server is named, after the outage")
check("batch lost" not in watcher.cli("status").out, "the new leader knows the dismissal")

worker.start()
reports(watcher, 2, rf"\AWARNING   {lost}", "the service is back, and the lost server remains")
dead.start()
green(watcher, "with the server back")
done()
