"""Public reports about writing entries, intentions and sidecars. Numbers are issues and pull requests of
hashicorp/consul.
"""

import json
import threading

import pytest

from harness.agents import Agent
from harness.mesh import register_sidecar, write_config_entry
from harness.waiting import wait_until
from harness.xds import find_values


@pytest.mark.full(reason="a restart, and many commands")
def test_config_entries_and_intentions_as_tools_write_them():
    agent = Agent(
        config='config_entries { bootstrap { kind = "proxy-defaults"\nname = "global"\nconfig { protocol = "http"\nnested { foo = "bar" } } } }',
        suffix="hcl",
    )
    got = wait_until(
        lambda: (it := agent.get("/v1/config/proxy-defaults/global")).status == 200 and it,
        "the leader writes the bootstrap config entry",
    )
    assert got and find_values(got.json, "foo") == ["bar"], "#5743: a nested map of a bootstrap entry can be read"
    write_config_entry(
        agent,
        "service-router",
        "api",
        Routes=[{"Match": {"HTTP": {"PathPrefix": "/test"}}, "Destination": {"Service": "test"}}],
    )
    write_config_entry(
        agent, "proxy-defaults", "global", Config={"protocol": "http", "nested": {"foo": ["bar", {"x": 1.5}]}}
    )
    assert find_values(agent.get("/v1/config/proxy-defaults/global").json, "foo") == [["bar", {"x": 1.5}]], (
        "#20064, #5746: proxy-defaults are written again beside a router"
    )
    agent.run_cli("config", "delete", "-kind", "proxy-defaults", "-name", "foobar")
    assert agent.get("/v1/config/proxy-defaults/global").status == 200, (
        "#12684: deleting another name leaves the global entry"
    )

    resolver = {
        "Kind": "service-resolver",
        "Name": "api",
        "Subsets": {it: {"Filter": f"Service.Meta.v == {it}"} for it in ("a", "b")},
        "Failover": {"a": {"ServiceSubset": "b"}, "*": {"Datacenters": ["dc2"]}},
        "ConnectTimeout": "15s",
    }
    got = agent.run_cli("config", "write", "-", input=json.dumps(resolver))
    assert got.returncode == 0 and resolver.items() <= agent.get("/v1/config/service-resolver/api").json.items(), (
        "#6290: the command writes JSON with several subsets"
    )
    got = agent.run_cli("config", "write", "-", input="Kind = “proxy-defaults”")
    assert got.returncode == 1 and "Failed to decode" in got.err, "#18950: typographic quotes are an error"

    write_config_entry(
        agent,
        "service-intentions",
        "api",
        Sources=[{"Name": "web", "Permissions": [{"Action": "allow", "HTTP": {"PathPrefix": "/"}}]}],
    )
    write_config_entry(
        agent, "ingress-gateway", "edge", Listeners=[{"Port": 80, "Protocol": "http", "Services": [{"Name": "redis"}]}]
    )
    for kind, name in (
        ("service-router", "api"),
        ("service-resolver", "api"),
        ("service-intentions", "api"),
        ("ingress-gateway", "edge"),
        ("proxy-defaults", "global"),
    ):
        got = agent.run_cli(
            "config", "write", "-", input=agent.run_cli("config", "read", "-kind", kind, "-name", name).out
        )
        assert got.returncode == 0, f"nomad 14802: what `config read` prints of {kind} can be written"
    got = agent.put("/v1/config", {"Kind": "service-defaults", "Name": "redis", "Protocol": "tcp"})
    assert got.status == 500 and "does not match defined listener protocol" in got.text, (
        "#10308: a protocol that a gateway's listener needs stays"
    )
    got = agent.put(
        "/v1/config",
        {
            "Kind": "service-intentions",
            "Name": "*",
            "Sources": [{"Name": "a", "Permissions": [{"Action": "deny", "HTTP": {"PathExact": "/"}}]}],
        },
    )
    assert got.status == 500 and "wildcarded destinations" in got.text, "#10725: a wildcard has no permissions"

    agent.run_cli("intention", "create", "dashboard", "counting")
    agent.put("/v1/connect/intentions/exact?source=dashboard&destination=counting", {"Action": "deny"}).require_ok()
    got = agent.run_cli("intention", "create", "-allow", "-replace", "dashboard", "counting")
    assert got.returncode == 0 and agent.run_cli("intention", "check", "dashboard", "counting").returncode == 0, (
        "#11353: the command replaces what the web UI has changed"
    )
    for source in ("a", "b"):
        agent.run_cli("intention", "create", "-meta", "owner=me", source, "old")
    # By its names it is rejected, as recorded of Consul.
    got = agent.run_cli(
        "intention", "delete", agent.get("/v1/connect/intentions/exact?source=a&destination=old").json["ID"]
    )
    assert got.returncode == 0 and find_values(
        agent.get("/v1/config/service-intentions/old").json["Sources"], "Name"
    ) == ["b"], "#9818: an intention is deleted by its ID beside one with Meta"
    writers = [
        threading.Thread(
            target=agent.request,
            args=(
                "POST",
                "/v1/connect/intentions",
                {"SourceName": f"s{n}", "DestinationName": "many", "Action": "allow"},
            ),
        )
        for n in range(10)
    ]
    for writer in writers:
        writer.start()
    for writer in writers:
        writer.join()
    assert len(agent.get("/v1/config/service-intentions/many").json["Sources"]) == 10, (
        "#9143: intentions that are created at once are all kept"
    )

    register_sidecar(agent, "Service_A", Tags=["foo"])
    got = agent.run_cli("connect", "envoy", "-sidecar-for", "Service_A", "-bootstrap", "-grpc-addr", "127.0.0.1:8502")
    assert "Service_A-sidecar-proxy" in got.out, "#6765, #9144, #13114: -sidecar-for takes capital letters"
    agent.run_cli("intention", "create", "-deny", "*", "*")
    agent.run_cli("intention", "create", "web", "Service_A")
    assert agent.run_cli("intention", "check", "web", "Service_A").returncode == 0, (
        "#16244: an intention holds for a name with capital letters"
    )
    wait_until(
        lambda: "consul-virtual" in agent.get("/v1/catalog/connect/Service_A").text, "the sidecar has a virtual address"
    )
    agent.stop()
    agent.start()
    agent.put("/v1/agent/service/deregister/Service_A").require_ok()
    assert agent.get("/v1/agent/services").json == {}, "#8924: after a restart the sidecar still goes with its service"
