"""https://github.com/hashicorp/consul/issues/7318 , https://github.com/hashicorp/consul/issues/6914 , https://github.com/hashicorp/consul/pull/707
A reload made every check critical until it ran again: load balancers dropped the services, and sessions that depend on the checks ended. Expected: nobody
sees a change, also while another service changes.
"""

from field import *
import threading

config = lambda port: {
    "services": [
        {
            "name": "web",
            "port": 80,
            "checks": [{"args": ["true"], "interval": "1s"}, {"id": "beat", "ttl": "1h", "status": "passing"}],
        },
        {"name": "other", "port": port},
    ],
    "checks": [{"id": "disk", "name": "disk", "args": ["true"], "interval": "1s"}],
    "watches": [{"type": "checks", "state": "critical", "args": ["sh", "-c", f"cat >> {log}; echo >> {log}"]}],
}
log = temp() + "/critical"
a = Agent("-enable-script-checks", config=config(1))
states = lambda: {c["CheckID"]: c["Status"] for c in a.get("/v1/health/node/n0").json}
# All four: serfHealth is in the catalog, and passing, before the agent has written its own checks.
check(until(lambda: list(states().values()) == ["passing"] * 4), "all checks pass", states())
session = a.put("/v1/session/create", {"NodeChecks": ["serfHealth", "disk"], "ServiceChecks": [{"ID": "beat"}]}).json[
    "ID"
]
until(lambda: os.path.exists(log) and open(log).read().split()[-1:] == ["[]"])
before, seen = open(log).read(), set()


def watch(index=0):
    while not stop.is_set():
        answer = a.get(f"/v1/health/service/web?index={index}&wait=1s")
        seen.update(c["Status"] for i in answer.json for c in i["Checks"])
        seen.update([] if answer.json else ["gone"])
        index = answer.index


stop = threading.Event()
thread = threading.Thread(target=watch)
thread.start()
for port in range(2, 7):
    a.configure(config(port))
    check(a.put("/v1/agent/reload").status == 200, "reload")
    seen.update(states().values())
check(until(lambda: a.get("/v1/catalog/service/other").json[0]["ServicePort"] == 6), "the other service changed")
stop.set()
thread.join()
check(seen == {"passing"}, "no check was seen in another state", seen)
check("critical" not in open(log).read()[len(before) :], "the watch for critical checks got none", open(log).read())
check(a.get(f"/v1/session/info/{session}").json != [], "the session lives")
done()
