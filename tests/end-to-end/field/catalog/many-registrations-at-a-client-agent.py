"""Reports about many registrations at a client agent. The numbers are of https://github.com/hashicorp/consul/issues, unless a project is named.
Expected: the agent, its files and the catalog agree, and a bad registration harms no other.
"""

# full: it needs two agents, and starts one of them again.
from acl import *
from cluster import *

head = AclAgent(config=acl_config())
agent = AclAgent("-retry-join", head.host, which=1, role=(), config=acl_config({"default": "root"}))
good, deleted = (head.token('service_prefix "web" { policy = "write" }') for _ in range(2))


def register(instance, token=good, **more):
    body = {"ID": instance, "Name": "web", "Check": {"TTL": "1h", "Status": "passing"}, **more}
    return agent.put("/v1/agent/service/register", body, headers=header(token)).status


def deregister(instance):
    return agent.put(f"/v1/agent/service/deregister/{instance}").status


def together(work, count=24):
    return [it() for it in [background(lambda n=n: work(n)) for n in range(count)]]


def summary(services, checks):
    return (
        {name: (it.get("Port", 0), it["Tags"]) for name, it in services.items()},
        {it["CheckID"]: (it["ServiceID"], it["Status"]) for it in checks if it["ServiceID"]},
    )


def local():
    return summary(agent.get("/v1/agent/services").json, agent.get("/v1/agent/checks").json.values())


def catalog():
    return summary(head.manage("GET", "/v1/catalog/node/n1")["Services"], head.manage("GET", "/v1/health/node/n1"))


def agree(what):
    check(until(lambda: local() == catalog()), what, (local(), catalog()))


def is_listed(instance):
    return any(it["Service"]["ID"] == instance for it in agent.get("/v1/health/service/web?stale").json)


check(set(together(lambda n: register(f"a{n}"))) == {200}, "7020: a token needs no right to the node")
agree("2419: all reach the catalog")
check(
    until(lambda: agent.get("/v1/health/service/web?stale").headers["X-Consul-Query-Backend"] == "streaming"),
    "the service has a view",
)
got = together(lambda n: (register(f"b{n}"), is_listed(f"b{n}")))
check(set(got) == {(200, True)}, "allegro/mesos-executor 133: an instance is found right after its registration", got)
got = together(lambda n: (deregister(f"b{n}"), is_listed(f"b{n}")))
check(set(got) == {(200, False)}, "rickfast/consul-client 5: and not after its deregistration", got)
got = together(
    lambda n: (register(f"c{n}", Check={"TTL": "1h"}), agent.put(f"/v1/agent/check/pass/service:c{n}").status)
)
check(
    set(got) == {(200, 200)}, "micronaut-projects/micronaut-discovery-client 216: a check takes a report at once", got
)
got = together(lambda n: register(f"d{n % 2}", Port=n) if n % 3 else deregister(f"d{n % 2}"))
check(set(got) <= {200, 404}, "4998: registrations race with deregistrations", got)
agree("gliderlabs/registrator 621: the catalog has the outcome")
got = together(lambda n: register(f"a{n}", Port=1, **({"Checks": [{"HTTP": "http://x"}]} if n % 2 else {})))
check(
    got == [200, 400] * 12 and [local()[0][f"a{n}"][0] for n in range(24)] == [1, 0] * 12,
    "5012: an invalid check changes nothing",
    got,
)
got = together(lambda n: register(f"e{n}", Name="db" if n % 2 else "web"))
check(got == [200, 403] * 12, "3676: only those without the right are refused", got)
agree("3676: the others reach the catalog")

before = local()
agent.stop(signal.SIGKILL)
agent.start()
# A check without a report starts as critical, so the states are not compared.
check(
    local()[0] == before[0] and local()[1].keys() == before[1].keys(),
    "4998: the files have the same",
    (local(), before),
)

register("drift", EnableTagOverride=True, Tags=["own"])
head.manage(
    "PUT",
    "/v1/catalog/register",
    {
        "Node": "n1",
        "SkipNodeUpdate": True,
        "Service": {"ID": "drift", "Service": "web", "Tags": ["set"], "EnableTagOverride": True},
    },
)
snapshot = head.get("/v1/snapshot", headers=ROOT).body
together(lambda n: register(f"f{n}", deleted if n % 2 else good))
head.manage("DELETE", f"/v1/acl/token/{deleted['AccessorID']}")
together(lambda n: agent.put(f"/v1/agent/check/warn/service:f{n}"))
check(
    until(lambda: all(catalog()[1][f"service:f{n}"][1] == "warning" for n in range(0, 24, 2))),
    "4771: a deleted token holds up no other",
)
together(lambda n: deregister(f"a{n}"))
head.manage("PUT", "/v1/snapshot", snapshot)
agree("4212, 5131: after a restore the catalog gets what the agent has now")
check(catalog()[0]["drift"][1] == ["set"], "1102: but for tags that may be overridden")
done()
