"""Public reports about the history of configuration, and about actions in the consoles of Consul and Nacos."""

import base64
import datetime
import json
import time
import urllib.parse

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.waiting import wait_for_value, wait_until

FILED = {"name": "filed", "port": 81, "token": "root"}


def build_operation(verb, key, value=b""):
    return {"KV": {"Verb": verb, "Key": key, "Value": base64.b64encode(value).decode()}}


@pytest.mark.full(reason="it restarts a server and a client agent")
def test_history_and_actions_in_the_web_ui():
    server = AclAgent(
        config={**build_acl_config({"default": "root"}), "journal": {"keep_values": [""]}}, env={"TZ": "Asia/Shanghai"}
    )
    client = AclAgent("-retry-join", server.address, config={**build_acl_config(), "service": FILED}, host=1, role=())
    alice = server.create_token(
        'key_prefix "" { policy = "write" } session_prefix "" { policy = "write" }', Description="alice"
    )

    def put(key, value, query=""):
        client.put(f"/v1/kv/{urllib.parse.quote(key)}{query}", value, headers=build_token_header(alice)).require_ok()

    def read_value(key):
        return server.get(f"/v1/kv/{urllib.parse.quote(key)}?raw").body

    def run_kv(*command):
        return client.run_root_cli("kv", *command)

    def read_history(*arguments):
        return json.loads(run_kv("history", "-format=json", *arguments).out)["Events"]

    def assert_restores(what, key, wanted, *flags):
        got = run_kv("restore", *flags, key)
        assert got.returncode == 0 and read_value(key) == wanted, what

    put("db", "名=一\n", "?flags=42")
    put("db", "名=二\n")
    edit, creation = read_history("db")
    assert base64.b64decode(edit["After"]["Value"]) == read_value("db"), (
        "nacos 434: the last version is the present value"
    )
    assert "-名=一\n+名=二" in run_kv("diff", "db").out, "nacos 396: versions are compared"
    assert abs(datetime.datetime.fromisoformat(edit["Time"]).timestamp() - time.time()) < 600, (
        f"nacos 4073, consul 459: a change has its time, in any zone: {edit}"
    )
    assert run_kv("restore", f"-before={creation['Index']}", "db").returncode == 1 and read_value("db"), (
        "nacos 2731: going back to the first version deletes nothing"
    )
    put("db", "名=二\n")
    assert_restores("consul 1761: an edit is undone after a tool wrote the same value again", "db", "名=一\n".encode())
    assert server.get("/v1/kv/db").json[0]["Flags"] == 42, "nacos 5358: a restored value has its old flags"
    for key, value in (("a b+c%2F&d=?#é", b"\xff\0"), ("folder/", b""), ("large", b"x" * 512 * 1024)):
        put(key, value)
        run_kv("delete", key)
        assert_restores(f"nacos 5702: the deleted key {key} is restored", key, value)

    put("app/db", "good")
    client.put(
        "/v1/txn",
        [build_operation("delete-tree", "app/"), build_operation("set", "app/db", b"bad")],
        headers=build_token_header(alice),
    ).require_ok()
    diff = run_kv("diff", "app/db").out
    assert "-good" in diff, "a transaction that replaces a directory is compared with the value before it"
    assert_restores(
        "a transaction that replaces a directory is undone",
        "app/db",
        b"good",
        f"-before={read_history('app/db')[0]['Index']}",
    )
    put("twice", "good")
    server.put(
        "/v1/txn", [build_operation("set", "twice", b"never visible"), build_operation("set", "twice", b"bad")]
    ).require_ok()
    assert_restores("a transaction that writes a key twice is undone", "twice", b"good")

    server.put("/v1/txn", [build_operation("set", f"tree/{n}", b"v") for n in range(60)]).require_ok()
    client.request("DELETE", "/v1/kv/tree?recurse", headers=build_token_header(alice))
    assert (read_history("tree/7")[0]["Action"], read_history("tree/7")[0].get("Author")) == ("deleted", "alice"), (
        "consul 3335: a recursive deletion is in each key's history"
    )
    session = server.manage("PUT", "/v1/session/create", {"Behavior": "delete"})["ID"]
    put("lock", "mine", f"?acquire={session}")
    server.manage("PUT", f"/v1/session/destroy/{session}")
    assert_restores("consul 1564: a key that its session deleted has its old value", "lock", b"mine")
    server.get("/v1/kv/tree/?recurse", headers={"User-Agent": "billing"})
    assert "billing" in server.get("/v1/praetor/readers?key=tree/7").text, "consul 1402: a key's readers are known"
    put("tree/7", "again")
    assert len(read_history("tree/7")) == 3, "nacos 186: a key that is created again keeps its history"

    put("synced/db", "good")
    for _ in range(2):
        server.put(
            "/v1/txn", [build_operation("delete-tree", "synced/"), build_operation("set", "synced/db", b"bad")]
        ).require_ok()
    got = run_kv("restore", "synced/db")
    assert got.returncode != 0 or read_value("synced/db") == b"good", (
        "a restore that leaves the value as it is does not report success"
    )
    put("secrets/db", "leaked")
    put("secrets/db", "changed")
    got = run_kv("history", "-purge", "secrets/")
    assert got.returncode != 0 or "leaked" not in run_kv("diff", "secrets/db").out, (
        "a purge of a directory fails, or removes the old values"
    )
    got = server.put("/v1/praetor/journal/prefixes", {"Keep": [""], "Except": ["/secrets/"]})
    put("secrets/db", "third")
    assert got.status != 200 or "third" not in run_kv("diff", "secrets/db").out, (
        "an exception with a leading slash applies, or is rejected"
    )
    server.put("/v1/praetor/journal/prefixes", {"Keep": [""]})
    put("vault/core", "sealed")
    assert not read_history("vault/core")[0].get("HasValues"), (
        "without a list of exceptions Vault's values are not kept, as in the configuration"
    )

    def send_command(action, name="", **fields):
        server.put(
            "/v1/praetor/agent-command",
            {"Action": action, "Node": client.node, "ServiceID": name, "ServiceName": name, **fields},
        ).require_ok()

    def list_instances(name, query=""):
        return [
            (it["Service"]["Weights"]["Passing"], it["Service"]["Meta"] or {})
            for it in server.get(f"/v1/health/service/{name}{query}").json
        ]

    def register(version):
        client.manage(
            "PUT",
            "/v1/agent/service/register",
            {"Name": "web", "Meta": {"v": version}, "Check": {"TTL": "1h", "Status": "passing"}},
        )
        wait_until(lambda: list_instances("web"), "the service reaches the catalog")

    register("1")
    send_command("set-weights", "web", Weights={"Passing": 5, "Warning": 1})
    wait_for_value(
        lambda: list_instances("web", "?passing"), [(5, {"v": "1"})], "nacos 362: an action keeps metadata and health"
    )
    assert server.resolve("web.service.consul", "SRV")[0].startswith("1 5 "), "nacos 8793: the weight reaches DNS"
    send_command("start-maintenance", "web")
    send_command("start-maintenance", "filed")
    send_command("register", "added", Port=80, ServiceToken="root")
    before = read_history("-recurse", "-limit=1000", "tree/")
    for agent in (server, client):
        agent.kill()
        agent.start()
    assert read_history("-recurse", "-limit=1000", "tree/") == before, "a crash changes neither times nor authors"
    assert client.manage("GET", "/v1/agent/service/web")["Weights"]["Passing"] == 5, (
        "nacos 5243: a weight survives restarts"
    )
    assert {"_service_maintenance:web", "_service_maintenance:filed"} <= client.manage(
        "GET", "/v1/agent/checks"
    ).keys(), "nacos 11890: maintenance mode survives restarts"
    wait_for_value(lambda: list_instances("added"), [(1, {})], "consul 3029: an instance is registered on another node")
    register("2")
    wait_for_value(
        lambda: list_instances("web"),
        [(1, {"v": "2"})],
        "nacos 13131, 12033: a new registration has its own weight and metadata",
    )
    send_command("deregister", "web")
    wait_for_value(
        lambda: (list_instances("web"), client.get("/v1/agent/service/web", headers=ROOT).status),
        ([], 404),
        "consul 2541: an instance is removed from its agent too",
    )
    assert not server.get("/v1/praetor/summary?services=9&search=web").json["Services"], (
        "consul 19820: the instance leaves the web UI's list"
    )
    register("3")
    wait_for_value(
        lambda: list_instances("web", "?passing"), [(1, {"v": "3"})], "nacos 14606: its successor is not in maintenance"
    )
    server.put("/v1/praetor/agent-command", {"Action": "start-maintenance", "Node": client.node, "ServiceName": "web"})
    assert "_node_maintenance" not in client.manage("GET", "/v1/agent/checks"), (
        "a command that names a service without its ID does not put the node in maintenance"
    )
    client.manage(
        "PUT", "/v1/agent/service/register", {"Name": "meshed", "Port": 80, "Connect": {"SidecarService": {}}}
    )
    wait_until(lambda: list_instances("meshed-sidecar-proxy"), "the sidecar reaches the catalog")
    send_command("set-weights", "meshed", Weights={"Passing": 9, "Warning": 1})
    weights = client.manage("GET", "/v1/agent/service/meshed-sidecar-proxy")["Weights"]
    assert weights["Passing"] == 9, (
        f"nacos 8793: a weight reaches the sidecar, by whose weight the mesh balances: {weights}"
    )
    client.run_root_cli("maint", "-enable")
    wait_until(lambda: not list_instances("web", "?passing"), "the node's maintenance mode takes its instance out")
    send_command("end-maintenance")
    wait_for_value(
        lambda: len(list_instances("web", "?passing")), 1, "consul 9242: maintenance of another node is ended"
    )
    client.kill()
    wait_until(lambda: not list_instances("web", "?passing"), "the instance of the killed agent fails")
    send_command("force-leave")
    wait_for_value(lambda: list_instances("web"), [], "consul 1188: a failed node is removed")
