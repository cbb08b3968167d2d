"""An agent names the readers at other agents, and the journal names the token that gave a command."""

from harness.acl import build_acl_config, build_token_header
from harness.clusters import start_client, start_cluster, wait_for_leader


def read_node_name(agent):
    return agent.get("/v1/agent/self").json["Config"]["NodeName"]


def test_readers_and_actions_of_other_agents():
    config = build_acl_config({"default": "root"})
    servers = start_cluster(2, config=config)
    app = start_client(2, config=config)
    (follower,) = [it for it in servers if it is not wait_for_leader(servers)]

    def list_readers(query):
        response = wait_for_leader(servers).get(f"/v1/praetor/readers?{query}").json
        return response["Complete"] and {
            (it["Node"], it["Via"], it["Program"], it["Blocking"]) for it in response["Readers"]
        }

    app.get("/v1/kv/config/?recurse")
    follower.get("/v1/kv/config/a", headers={"User-Agent": "billing"})
    got = list_readers("key=config/a")
    assert got == {(read_node_name(app), "agent", "", False), (read_node_name(follower), "http", "billing", False)}, (
        "a forwarded read is listed once"
    )
    app.get("/v1/health/service/web?index=1&wait=10ms")
    follower.dig("web.service.consul")
    got = list_readers("service=web")
    assert got == {(read_node_name(app), "agent", "", True), (read_node_name(follower), "dns", "", False)}, (
        "a subscription and DNS are listed"
    )

    token = follower.put(
        "/v1/acl/token", {"NodeIdentities": [{"NodeName": read_node_name(app), "Datacenter": "dc1"}]}
    ).json
    got = follower.put(
        "/v1/praetor/agent-command",
        {"Action": "start-maintenance", "Node": read_node_name(app)},
        headers=build_token_header(token),
    )
    assert got.status == 200, "the command is carried out"
    events = follower.get("/v1/praetor/journal?kind=node").json["Events"]
    got = [(it["Name"], it["Detail"], it["AccessorID"]) for it in events if it["Action"] == "requested"]
    assert got == [(read_node_name(app), "start-maintenance", token["AccessorID"])], (
        f"the journal names its client: {events}"
    )

    app.put("/v1/agent/service/register", {"Name": "pay"})
    token = follower.put("/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]}).json
    got = follower.put(
        "/v1/praetor/agent-command",
        {"Action": "deregister", "Node": read_node_name(app), "ServiceID": "pay", "ServiceName": "web"},
        headers=build_token_header(token),
    )
    events = follower.get("/v1/praetor/journal?kind=service&name=pay").text
    assert "Unknown service" in got.text and "requested" not in events, (
        f"a rejected command is not in the history of another's instance: {events}"
    )
