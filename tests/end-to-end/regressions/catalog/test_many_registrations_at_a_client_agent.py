"""Reports about many registrations at a client agent. The numbers refer to
https://github.com/hashicorp/consul/issues, unless a project is named.

Expected: the agent, its files and the catalog agree, and a bad registration harms no other.
"""

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.waiting import run_in_background, wait_until


def run_concurrently(work, count=24):
    return [it.result() for it in [run_in_background(lambda n=n: work(n)) for n in range(count)]]


def summarize(services, checks):
    return (
        {name: (it.get("Port", 0), it["Tags"]) for name, it in services.items()},
        {it["CheckID"]: (it["ServiceID"], it["Status"]) for it in checks if it["ServiceID"]},
    )


@pytest.mark.full(reason="it needs two agents, and starts one of them again")
def test_many_registrations_at_a_client_agent():
    server = AclAgent(config=build_acl_config())
    agent = AclAgent("-retry-join", server.address, host=1, role=(), config=build_acl_config({"default": "root"}))
    good, deleted = (server.create_token('service_prefix "web" { policy = "write" }') for _ in range(2))

    def register(instance, token=good, **more):
        body = {"ID": instance, "Name": "web", "Check": {"TTL": "1h", "Status": "passing"}, **more}
        return agent.put("/v1/agent/service/register", body, headers=build_token_header(token)).status

    def deregister(instance):
        return agent.put(f"/v1/agent/service/deregister/{instance}").status

    def read_local():
        return summarize(agent.get("/v1/agent/services").json, agent.get("/v1/agent/checks").json.values())

    def read_catalog():
        return summarize(
            server.manage("GET", "/v1/catalog/node/n1")["Services"], server.manage("GET", "/v1/health/node/n1")
        )

    def wait_for_sync(what):
        wait_until(lambda: read_local() == read_catalog(), what, show=lambda: ((read_local(), read_catalog())))

    def is_listed(instance):
        return any(it["Service"]["ID"] == instance for it in agent.get("/v1/health/service/web?stale").json)

    assert set(run_concurrently(lambda n: register(f"a{n}"))) == {200}, (
        "#7020: a token needs no permission for the node"
    )
    wait_for_sync("#2419: all registrations reach the catalog")
    wait_until(
        lambda: agent.get("/v1/health/service/web?stale").headers["X-Consul-Query-Backend"] == "streaming",
        "the service has a view",
    )
    got = run_concurrently(lambda n: (register(f"b{n}"), is_listed(f"b{n}")))
    assert set(got) == {(200, True)}, "allegro/mesos-executor 133: an instance is found right after its registration"
    got = run_concurrently(lambda n: (deregister(f"b{n}"), is_listed(f"b{n}")))
    assert set(got) == {(200, False)}, (
        "rickfast/consul-client 5: an instance is not found right after its deregistration"
    )
    got = run_concurrently(
        lambda n: (register(f"c{n}", Check={"TTL": "1h"}), agent.put(f"/v1/agent/check/pass/service:c{n}").status)
    )
    assert set(got) == {(200, 200)}, "micronaut-projects/micronaut-discovery-client 216: a check takes a report at once"
    got = run_concurrently(lambda n: register(f"d{n % 2}", Port=n) if n % 3 else deregister(f"d{n % 2}"))
    assert set(got) <= {200, 404}, "#4998: registrations race with deregistrations"
    wait_for_sync("gliderlabs/registrator 621: the catalog has the outcome")
    got = run_concurrently(lambda n: register(f"a{n}", Port=1, **({"Checks": [{"HTTP": "http://x"}]} if n % 2 else {})))
    assert got == [200, 400] * 12 and [read_local()[0][f"a{n}"][0] for n in range(24)] == [1, 0] * 12, (
        "#5012: an invalid check changes nothing"
    )
    got = run_concurrently(lambda n: register(f"e{n}", Name="db" if n % 2 else "web"))
    assert got == [200, 403] * 12, "#3676: only the registrations without permission are denied"
    wait_for_sync("#3676: the permitted registrations reach the catalog")

    before = read_local()
    agent.kill()
    agent.start()
    # A check without a report starts as critical, so the states are not compared.
    assert read_local()[0] == before[0] and read_local()[1].keys() == before[1].keys(), (
        f"#4998: the restarted agent loads the same services and checks from its files: {read_local()}, {before}"
    )

    register("drift", EnableTagOverride=True, Tags=["own"])
    server.manage(
        "PUT",
        "/v1/catalog/register",
        {
            "Node": "n1",
            "SkipNodeUpdate": True,
            "Service": {"ID": "drift", "Service": "web", "Tags": ["set"], "EnableTagOverride": True},
        },
    )
    snapshot = server.get("/v1/snapshot", headers=ROOT).body
    run_concurrently(lambda n: register(f"f{n}", deleted if n % 2 else good))
    server.manage("DELETE", f"/v1/acl/token/{deleted['AccessorID']}")
    run_concurrently(lambda n: agent.put(f"/v1/agent/check/warn/service:f{n}"))
    wait_until(
        lambda: all(read_catalog()[1][f"service:f{n}"][1] == "warning" for n in range(0, 24, 2)),
        "#4771: a deleted token does not delay the checks of other tokens",
    )
    run_concurrently(lambda n: deregister(f"a{n}"))
    server.manage("PUT", "/v1/snapshot", snapshot)
    wait_for_sync("#4212, #5131: after a restore the catalog gets what the agent has now")
    assert read_catalog()[0]["drift"][1] == ["set"], "#1102: the catalog keeps the tags that may be overridden"
