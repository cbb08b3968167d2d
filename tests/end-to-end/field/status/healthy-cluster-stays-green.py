"""A deployment replaces all instances of a service, and then every agent is restarted. Expected: `status` raises no false alarm.
While a server is stopped, `status` rightly reports that server, so the case requires green again after each restart."""

# full: restarts five agents one after another
from verdicts import *

servers, workers = healthy_cluster(clients=2)
token = {"X-Consul-Token": service_token(servers[0], "web")}


def still_green(what):
    check((got := servers[0].cli("status")).returncode == 0, f"{what}: status exits with 0", got.out)


def register(agent, version, state):
    instance = {"ID": f"web-{version}", "Name": "web", "Port": 80, "Check": {"TTL": "1h", "Status": state}}
    check(
        until(lambda: agent.put("/v1/agent/service/register", instance, headers=token).status == 200),
        f"web-{version} is registered",
    )


for worker in workers:
    register(worker, 1, "passing")
for worker in workers:
    register(worker, 2, "critical")
    still_green(f"a new instance on {worker.node} is starting")
    worker.put("/v1/agent/check/pass/service:web-2", headers=token)
    worker.put("/v1/agent/service/deregister/web-1", headers=token)
    still_green(f"the old instance on {worker.node} is gone")

workers[0].put("/v1/agent/check/fail/service:web-2", headers=token)
reports(servers[0], 2, "web is degraded: 1 of 2", "a new instance that fails after it has passed is no longer excused")
workers[0].put("/v1/agent/check/pass/service:web-2", headers=token)

for worker in workers:
    worker.stop()
    still_green(f"{worker.node} has left")
    worker.start()
    check(until(lambda: len(worker.manage("GET", "/v1/health/service/web?passing")) == 2), "its instance is back")
    still_green(f"{worker.node} is back")

for server in servers:
    server.stop()
    server.start()
    green(workers[0], f"{server.node} has restarted")
    check((got := findings(workers[0])) == [], "no finding is left", got)

for worker in workers:
    worker.put("/v1/agent/service/deregister/web-2", headers=token)
still_green("the service is retired")
done()
