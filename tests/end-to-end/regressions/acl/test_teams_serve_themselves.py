"""The commands of docs/howto/give-teams-their-own-services.md, for the teams shop and payments."""

import json

import pytest

from harness.acl import AclAgent, build_acl_config, build_token_header
from harness.mesh import write_config_entry
from harness.teams import JwtIssuer, create_team
from harness.waiting import wait_until


def run(agent, token, *arguments, expect=0):
    result = agent.run_cli(*arguments, env={"CONSUL_HTTP_TOKEN": token["SecretID"]})
    assert result.returncode == expect, f"{arguments}: {result.out}{result.err}"
    return result


def list_acl_objects(agent):
    return [agent.manage("GET", f"/v1/acl/{it}") for it in ("policies", "roles", "tokens")]


def test_administrator_adds_an_instance_and_repeats_both_commands(acl_agent):
    admin = create_team(acl_agent, "shop")
    issue = ("services", "token", "shop-api", "-node", acl_agent.node)
    add = ("services", "add", "shop-api", "-port", "8080")
    service = {"SecretID": run(acl_agent, admin, *issue).out.strip()}
    run(acl_agent, service, *add)
    before = list_acl_objects(acl_agent), acl_agent.manage("GET", "/v1/agent/services")

    again = run(acl_agent, admin, *issue)
    assert again.out.strip() == service["SecretID"] and "Nothing to do" in again.err
    assert "Nothing to do" in run(acl_agent, service, *add).err
    assert (list_acl_objects(acl_agent), acl_agent.manage("GET", "/v1/agent/services")) == before
    assert "shop-api" in before[1]

    # The invalid level makes a permitted request fail with 400, instead of streaming.
    log = acl_agent.get("/v1/agent/monitor?loglevel=none", headers=build_token_header(admin))
    assert log.status == 403, "the agent's log names other teams' keys"

    for field in (
        {"AccessorID": "6a1253d2-1785-24fd-91c2-f8e78c745511"},
        {"SecretID": "6a1253d2-1785-24fd-91c2-f8e78c745511"},
        {"Description": "Gateway edge on n0, for `praetor gateway add`"},
        {"Policies": [{"Name": "global-management"}]},
        {"NodeIdentities": [{"NodeName": "n0", "Datacenter": "dc1"}]},
    ):
        body = {"Role": "member", "Name": "ci", **field}
        response = acl_agent.put("/v1/praetor/team-tokens/shop", body, headers=build_token_header(admin))
        assert response.status == 400, f"{field} is rejected"
    assert list_acl_objects(acl_agent) == before[0], "no token gets such a field"


def test_token_with_acl_write_is_no_member_and_may_follow_the_log(acl_agent):
    operator = acl_agent.create_token('acl = "write"\nagent_prefix "" { policy = "read" }')
    assert acl_agent.get("/v1/agent/monitor?loglevel=none", headers=build_token_header(operator)).status == 400


@pytest.mark.full(reason="it starts the executable ten times")
def test_team_is_not_created_with_a_bad_name_or_over_existing_objects(acl_agent):
    acl_agent.manage("PUT", "/v1/agent/service/register", {"Name": "Shop-API"})
    acl_agent.manage("PUT", "/v1/agent/service/register", {"Name": "api-gateway", "Kind": "api-gateway"})
    acl_agent.manage("PUT", "/v1/kv/shop/a", "1")
    acl_agent.manage("PUT", "/v1/acl/policy", {"Name": "team-data-admin"})
    acl_agent.create_service_secret("shop")
    write_config_entry(acl_agent, "service-defaults", "shop-db")
    before = list_acl_objects(acl_agent)

    for arguments, reasons in (
        (["shop-eu"], ["lowercase letters and digits"]),
        (["Shop"], ["lowercase letters and digits"]),
        (["mesh"], ["reserved"]),
        (["api", "-adopt"], ["would own a gateway", "api-gateway"]),
        (["data"], ["team-data-admin exists"]),
        (["shop"], ["-adopt", "service Shop-API", "service-defaults/shop-db", "keys under shop/", "token "]),
    ):
        result = acl_agent.run_root_cli("team", "create", *arguments)
        assert result.returncode == 1 and all(it in result.err for it in reasons), result.err
    assert list_acl_objects(acl_agent) == before, "nothing is written"

    create_team(acl_agent, "shop", "-adopt")
    assert "Nothing to do" in acl_agent.run_root_cli("team", "create", "shop").err
    gateway = ("gateway", "token", "terminating", "shop-exit", "-port", "1", "-service", "db", "-node", "n0")
    assert "the team shop owns the name shop-exit" in acl_agent.run_root_cli(*gateway).err


@pytest.mark.full(reason="it starts the executable twenty times")
def test_daily_work_and_the_end_of_a_team():
    agent = AclAgent(config=build_acl_config(enable_key_list_policy=True))
    create_team(agent, "shop")
    payments = create_team(agent, "payments")
    admin = JwtIssuer(agent, "team-shop-admin").log_in(agent, "bob@example.com")
    member = {
        "SecretID": run(agent, admin, "team", "token", "create", "shop", "-role", "member", "-name", "ci").out.strip()
    }

    assert "held" in run(agent, member, "lock", "shop/job", "echo held").out
    assert "held" in run(agent, payments, "lock", "payments/job", "echo held").out
    status = run(agent, member, "status", expect=2)
    assert "one more failure" in status.out and "lacks permission" not in status.out + status.err
    history = run(agent, member, "history", "-kind", "key").out
    assert "shop/job" in history and "payments/job" not in history
    assert "team:write" in run(agent, admin, "services", "token", "payments-api", "-node", "n0", expect=1).err

    service = {"SecretID": run(agent, admin, "services", "token", "shop", "-node", "n0").out.strip()}
    listed = json.loads(run(agent, admin, "team", "token", "list", "shop", "-format", "json").out)
    assert [it["Grant"] for it in listed] == ["member", "service shop"]
    assert all('issued by "bob@example.com"' in it["Description"] for it in listed)
    run(agent, admin, "team", "token", "delete", "shop", listed[0]["AccessorID"])
    assert agent.get("/v1/acl/token/self", headers=build_token_header(member)).status == 403

    before = list_acl_objects(agent)
    assert "Would delete the role team-shop-admin" in agent.run_root_cli("team", "delete", "shop").out
    assert list_acl_objects(agent) == before, "the preview changes nothing"
    assert agent.run_root_cli("team", "delete", "shop", "-apply").returncode == 0
    assert "team-shop" not in json.dumps(list_acl_objects(agent))
    statuses = [
        agent.get("/v1/acl/token/self", headers=build_token_header(it)).status for it in (admin, service, payments)
    ]
    assert statuses == [403, 200, 200], "only the tokens of the team's people are gone"
    assert "Nothing to do" in agent.run_root_cli("team", "delete", "shop", "-apply").err


@pytest.mark.full(reason="it starts two datacenters")
def test_secondary_datacenter_forwards_only_global_tokens():
    config = {**build_acl_config({"replication": "root"}, enable_token_replication=True), "primary_datacenter": "dc1"}
    primary = AclAgent(config=config)
    secondary = AclAgent("-datacenter", "dc2", "-retry-join-wan", primary.address, host=1, config=config)
    admin = create_team(primary, "shop")
    role = "/v1/acl/role/name/team-shop-admin"
    wait_until(lambda: secondary.try_get(role, headers=secondary.management_headers), "dc2 has the team's roles")
    local = secondary.manage("PUT", "/v1/acl/token", {"Local": True, "Roles": [{"Name": "team-shop-admin"}]})
    issue = ("services", "token", "shop-api", "-node", "n1")

    assert "Use a global token" in run(secondary, local, *issue, expect=1).err
    secret = run(secondary, admin, *issue).out
    assert secondary.run_root_cli(*issue).out == secret, "an operator finds the same token"
    assert run(primary, admin, *issue).out != secret, "an instance in dc1 has its own token"
