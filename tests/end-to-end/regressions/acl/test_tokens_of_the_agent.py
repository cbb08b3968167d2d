"""Reports about which token an agent uses for its own work, and about replacing that token."""

from harness.acl import AclAgent, build_acl_config
from harness.dns import parse_status
from harness.files import make_directory, write_file
from harness.waiting import wait_until


def test_tokens_of_the_agent():
    directory = make_directory()
    agent = AclAgent(config=build_acl_config(enable_token_persistence=True))
    web = agent.create_token('service "web" { policy = "write" }')["SecretID"]
    reader = agent.create_token('key_prefix "" { policy = "read" } event_prefix "" { policy = "read" }')["SecretID"]
    agent.manage("PUT", "/v1/kv/one", "watched")

    def reload(tokens, **keys):
        agent.configure({**build_acl_config(tokens, enable_token_persistence=True), **keys})
        agent.manage("PUT", "/v1/agent/reload")

    # https://github.com/hashicorp/consul/issues/4025
    reload({"config_file_service_registration": web}, service={"name": "web"})
    wait_until(
        lambda: agent.manage("GET", "/v1/catalog/service/web"),
        "#4025: a service from a file is registered without a default token",
    )
    got = agent.put("/v1/agent/service/register", {"Name": "web"})
    assert got.status == 403, "#4025: clients do not get the permissions of the token for files"

    # https://github.com/hashicorp/consul/issues/10723
    assert parse_status(agent.dig("web.service.consul")) == "NXDOMAIN", "#10723: DNS does not use the agent token"
    policy = agent.create_policy('node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }')
    agent.manage("PUT", "/v1/acl/token/00000000-0000-0000-0000-000000000002", {"Policies": [{"ID": policy["ID"]}]})
    wait_until(
        lambda: agent.resolve("web.service.consul") == [agent.address],
        "#10723: DNS resolves the service once the anonymous token may read it",
    )

    # https://github.com/hashicorp/consul/issues/3474
    events = write_file(f"{directory}/events", "")
    reload({}, watches=[{"type": "event", "name": "deploy", "token": reader, "args": ["sh", "-c", f"cat >> {events}"]}])
    # The event is fired repeatedly, because nothing shows when the watch has started.
    wait_until(
        lambda: agent.manage("PUT", "/v1/event/fire/deploy") and "deploy" in open(events).read(),
        "#3474: a watch in a file receives events with its own token",
    )

    # https://github.com/hashicorp/consul/issues/7663
    assert agent.get("/v1/kv/one").status == 403, "#7663: the key is rejected without a default token"
    keys = write_file(f"{directory}/keys", "")
    reload({"default": reader}, watches=[{"type": "key", "key": "one", "args": ["sh", "-c", f"cat >> {keys}"]}])
    assert agent.get("/v1/kv/one").status == 200, "#7663: a reload applies a new default token"

    # https://github.com/hashicorp/consul/issues/3470
    wait_until(lambda: '"one"' in open(keys).read(), "#3470: a watch without a token uses the default token")
    reload({})
    assert agent.get("/v1/kv/one").status == 403, (
        "#7663: a reload removes a default token that is no longer in the file"
    )

    # https://github.com/hashicorp/consul/issues/4333
    agent.manage("PUT", "/v1/agent/token/default", {"Token": reader})
    agent.kill()
    agent.start()
    assert agent.get("/v1/kv/one").status == 200, "#4333: a token that was set through the API survives a crash"
