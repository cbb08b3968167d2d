"""The history and the audit log name the people behind changes, also after their tokens and the servers are gone."""

import base64
import json
from pathlib import Path

import pytest

from harness.acl import AclAgent, build_acl_config, build_token_header
from harness.clusters import list_voters
from harness.files import make_directory
from harness.hosts import get_address
from harness.teams import JwtIssuer
from harness.waiting import wait_until


def start(host=0, journal=None, config=None, **options):
    path = f"{make_directory()}/audit.json"
    audit = {"enabled": True, "journal_enabled": True, "sink": {"main": {"path": path}}}
    settings = {"audit": audit, "journal": {"keep_values": [""], **(journal or {})}, **(config or {})}
    agent = AclAgent(host=host, config={**build_acl_config(), **settings}, **options)
    agent.audit_path = Path(path)
    return agent


def read_audit(agent, kind):
    # The last line may be incomplete.
    payloads = [json.loads(it)["payload"] for it in agent.audit_path.read_text().split("\n")[:-1]]
    return [it for it in payloads if it["type"] == kind]


def list_exported(agent, name):
    return [it["event"] for it in read_audit(agent, "JournalEvent") if it["event"]["Name"] == name]


def list_events(agent, query, headers=None):
    page = agent.try_get(f"/v1/praetor/journal?stale&values&{query}", headers=headers or agent.management_headers)
    return (page or {}).get("Events") or []


def create_issuer(agent):
    policy = agent.create_policy('key_prefix "shop/" { policy = "write" }')
    agent.manage("PUT", "/v1/acl/role", {"Name": "deploy", "Policies": [{"ID": policy["ID"]}]})
    return JwtIssuer(agent, "deploy")


def test_author_outlasts_its_token_a_restart_a_flood_and_a_restore():
    agent = start(journal={"max_size_mb": 1})
    job = create_issuer(agent).log_in(agent, "job-of-shop")
    ada = agent.create_token('key_prefix "shop/" { policy = "write" }', Description="Ada")
    archive = agent.get("/v1/snapshot", headers=agent.management_headers).require_ok().body
    agent.stop()
    agent.start()

    agent.put("/v1/kv/shop/price", "secret-1", headers=build_token_header(job)).require_ok()
    agent.put("/v1/kv/shop/price", "secret-2", headers=build_token_header(ada)).require_ok()
    hidden = list_events(agent, "name=shop/price", build_token_header(ada))
    assert len(hidden) == 2 and not any({"Author", "Subject", "AuthMethod"} & it.keys() for it in hidden)
    agent.request("POST", "/v1/acl/logout", headers=build_token_header(job)).require_ok()
    agent.manage("DELETE", f"/v1/acl/token/{ada['AccessorID']}")
    agent.manage("PUT", "/v1/praetor/external-checks", {"Networks": ["127.0.0.0/8"]})

    def list_authors(events):
        return [(it["Author"], it.get("Subject")) for it in events]

    authors = [("token created via login", "job-of-shop"), ("Ada", None)]
    assert list_authors(list_events(agent, "name=shop/price"))[::-1] == authors
    assert [it["Name"] for it in list_events(agent, "kind=setting")] == ["external-checks", "mesh-root"]
    wait_until(lambda: list_authors(list_exported(agent, "shop/price")) == authors, "the audit log names both")

    for batch in range(40):
        keys = [{"KV": {"Verb": "set", "Key": f"flood/{batch}/{n}"}} for n in range(128)]
        agent.manage("PUT", "/v1/txn", keys)
    # This one log entry has more events than the journal can hold, so the export cannot see all of them.
    agent.manage("DELETE", "/v1/kv/flood/?recurse")
    assert list_events(agent, "name=shop/price") == [], "the flood has pushed the events out of the journal"

    def count_flood():
        exported = sum(it["event"]["Name"].startswith("flood/") for it in read_audit(agent, "JournalEvent"))
        return exported + sum(it["count"] for it in read_audit(agent, "DroppedEvents"))

    wait_until(lambda: count_flood() == 2 * 40 * 128, "each event is written or reported as dropped", show=count_flood)
    assert read_audit(agent, "DroppedEvents")

    agent.put("/v1/snapshot", archive, headers=agent.management_headers).require_ok()
    wait_until(lambda: read_audit(agent, "JournalGap"), "the audit log reports the restore")
    assert list_authors(list_exported(agent, "shop/price")) == authors, "the audit log keeps the earlier events"
    assert base64.b64encode(b"secret-1").decode() not in agent.audit_path.read_text()


@pytest.mark.full(reason="it replaces three servers")
def test_history_outlasts_the_replacement_of_all_servers():
    def join(host, via):
        role = ("-server", "-retry-join", get_address(via))
        server = start(host, config={"raft_trailing_logs": 1}, role=role, wait=False)
        wait_until(lambda: server.address in list_voters(server), f"{server.node} becomes a voter")
        return server

    def compact(servers):
        for server in servers:
            server.get("/v1/snapshot?stale", headers=server.management_headers).require_ok()

    servers = [start(config={"raft_trailing_logs": 1})]
    servers += [join(1, 0), join(2, 0)]
    issuer = create_issuer(servers[0])
    job, lasting = (issuer.log_in(servers[0], it) for it in ("job-of-shop", "lasting-job"))
    for key in ("shop/price", "shop/password"):
        servers[0].put(f"/v1/kv/{key}", "secret", headers=build_token_header(job)).require_ok()
    servers[0].request("POST", "/v1/acl/logout", headers=build_token_header(job)).require_ok()
    servers[0].manage("DELETE", "/v1/kv/shop/password")
    servers[0].manage("DELETE", "/v1/praetor/journal/kv/shop/password")
    for server in servers:
        wait_until(lambda: len(list_exported(server, "shop/password")) == 3, f"{server.node} exports the purge")
        assert list_exported(server, "shop/price")[0]["Subject"] == "job-of-shop"

    for host in (3, 4, 5):
        compact(servers)
        new = join(host, host - 1)
        wait_until(lambda: "Copied the change history" in new.read_log(), f"{new.node} copies the history")
        old, *servers = [*servers, new]
        old.manage("PUT", "/v1/agent/leave")
        wait_until(lambda: not old.is_running() and len(list_voters(new)) == 3, f"{old.node} leaves")

    def write():
        return servers[0].put("/v1/kv/shop/later", "1", headers=build_token_header(lasting)).status == 200

    wait_until(write, "the new servers accept a write")
    for server in servers:
        (later,) = wait_until(lambda: list_exported(server, "shop/later"), f"{server.node} exports the write")
        assert later["Subject"] == "lasting-job", "the subjects of live tokens are copied"
        assert [(it["Subject"], it["AuthMethod"]) for it in list_events(server, "name=shop/price")] == [
            ("job-of-shop", "ci")
        ]
        events = list_events(server, "name=shop/password")
        assert [it["Action"] for it in events] == ["purged", "deleted", "created"]
        assert not any(it["HasValues"] or "After" in it or "Before" in it for it in events), "no purged value returns"
        assert read_audit(server, "JournalGap"), "the audit log says where it begins"
