"""Public reports about the history of configuration, and about actions in the consoles of Consul and Nacos."""

# full: restarts a server and a client agent
import base64
import datetime
import urllib.parse

from acl import *
from mesh import expect, must

server = AclAgent(
    config={**acl_config({"default": "root"}), "journal": {"keep_values": [""]}}, env={"TZ": "Asia/Shanghai"}
)
FILED = {"name": "filed", "port": 81, "token": "root"}
client = AclAgent("-retry-join", server.host, config={**acl_config(), "service": FILED}, which=1, role=())
alice = server.token('key_prefix "" { policy = "write" } session_prefix "" { policy = "write" }', Description="alice")


def put(key, value, query=""):
    must(client.put(f"/v1/kv/{urllib.parse.quote(key)}{query}", value, headers=header(alice)))


def held(key):
    return server.get(f"/v1/kv/{urllib.parse.quote(key)}?raw").body


def kv(*command):
    return client.root_cli("kv", *command)


def history(*arguments):
    return json.loads(kv("history", "-format=json", *arguments).out)["Events"]


def restores(what, key, wanted, *flags):
    got = kv("restore", *flags, key)
    check(got.returncode == 0 and held(key) == wanted, what, got.out + got.err)


def operation(verb, key, value=b""):
    return {"KV": {"Verb": verb, "Key": key, "Value": base64.b64encode(value).decode()}}


put("db", "名=一\n", "?flags=42")
put("db", "名=二\n")
edit, creation = history("db")
check(base64.b64decode(edit["After"]["Value"]) == held("db"), "nacos 434: the last version is the present value")
check("-名=一\n+名=二" in kv("diff", "db").out, "nacos 396: versions are compared")
check(
    abs(datetime.datetime.fromisoformat(edit["Time"]).timestamp() - time.time()) < 600,
    "nacos 4073, consul 459: a change has its time, in any zone",
    edit,
)
check(
    kv("restore", f"-before={creation['Index']}", "db").returncode == 1 and held("db"),
    "nacos 2731: going back to the first version deletes nothing",
)
put("db", "名=二\n")
restores("consul 1761: an edit is undone after a tool wrote the same value again", "db", "名=一\n".encode())
check(server.get("/v1/kv/db").json[0]["Flags"] == 42, "nacos 5358: with its flags")
for key, value in (("a b+c%2F&d=?#é", b"\xff\0"), ("folder/", b""), ("large", b"x" * 512 * 1024)):
    put(key, value)
    kv("delete", key)
    restores(f"nacos 5702: the deleted key {key} is restored", key, value)

put("app/db", "good")
must(
    client.put("/v1/txn", [operation("delete-tree", "app/"), operation("set", "app/db", b"bad")], headers=header(alice))
)
diff = kv("diff", "app/db").out
check("-good" in diff, "a transaction that replaces a folder is compared with the value before it", diff)
restores("and undone", "app/db", b"good", f"-before={history('app/db')[0]['Index']}")
put("twice", "good")
must(server.put("/v1/txn", [operation("set", "twice", b"never visible"), operation("set", "twice", b"bad")]))
restores("also one that writes a key twice", "twice", b"good")

must(server.put("/v1/txn", [operation("set", f"tree/{n}", b"v") for n in range(60)]))
client.request("DELETE", "/v1/kv/tree?recurse", headers=header(alice))
check(
    (history("tree/7")[0]["Action"], history("tree/7")[0].get("Author")) == ("deleted", "alice"),
    "consul 3335: a recursive deletion is in each key's history",
)
session = server.manage("PUT", "/v1/session/create", {"Behavior": "delete"})["ID"]
put("lock", "mine", f"?acquire={session}")
server.manage("PUT", f"/v1/session/destroy/{session}")
restores("consul 1564: a key that its session deleted has its old value", "lock", b"mine")
server.get("/v1/kv/tree/?recurse", headers={"User-Agent": "billing"})
check("billing" in server.get("/v1/praetor/readers?key=tree/7").text, "consul 1402: a key's readers are known")
put("tree/7", "again")
check(len(history("tree/7")) == 3, "nacos 186: a key that is created again keeps its history")

put("synced/db", "good")
for _ in range(2):
    must(server.put("/v1/txn", [operation("delete-tree", "synced/"), operation("set", "synced/db", b"bad")]))
got = kv("restore", "synced/db")
check(
    got.returncode != 0 or held("synced/db") == b"good",
    "a restore that leaves the value as it is does not report success",
    got.out,
)
put("secrets/db", "leaked")
put("secrets/db", "changed")
got = kv("history", "-purge", "secrets/")
check(
    got.returncode != 0 or "leaked" not in kv("diff", "secrets/db").out,
    "nor does a purge of a folder that leaves its old values",
    got.out,
)
got = server.put("/v1/praetor/journal/prefixes", {"Keep": [""], "Except": ["/secrets/"]})
put("secrets/db", "third")
check(
    got.status != 200 or "third" not in kv("diff", "secrets/db").out,
    "an exception with a leading slash applies, or is refused",
)
server.put("/v1/praetor/journal/prefixes", {"Keep": [""]})
put("vault/core", "sealed")
check(
    not history("vault/core")[0].get("HasValues"),
    "without a list of exceptions Vault's values are not kept, as in the configuration",
)


def send_command(action, name="", **fields):
    must(
        server.put(
            "/v1/praetor/agent-command",
            {"Action": action, "Node": client.node, "ServiceID": name, "ServiceName": name, **fields},
        )
    )


def instances(name, query=""):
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
    until(lambda: instances("web"))


register("1")
send_command("set-weights", "web", Weights={"Passing": 5, "Warning": 1})
expect("nacos 362: an action keeps metadata and health", lambda: instances("web", "?passing"), [(5, {"v": "1"})])
check(server.short("web.service.consul", "SRV")[0].startswith("1 5 "), "nacos 8793: the weight reaches DNS")
send_command("start-maintenance", "web")
send_command("start-maintenance", "filed")
send_command("register", "added", Port=80, ServiceToken="root")
before = history("-recurse", "-limit=1000", "tree/")
for agent in (server, client):
    agent.stop(signal.SIGKILL)
    agent.start()
check(history("-recurse", "-limit=1000", "tree/") == before, "a crash changes neither times nor authors")
check(
    client.manage("GET", "/v1/agent/service/web")["Weights"]["Passing"] == 5, "nacos 5243: a weight survives restarts"
)
check(
    {"_service_maintenance:web", "_service_maintenance:filed"} <= client.manage("GET", "/v1/agent/checks").keys(),
    "nacos 11890: so does maintenance",
)
expect("consul 3029: an instance is registered on another node", lambda: instances("added"), [(1, {})])
register("2")
expect(
    "nacos 13131, 12033: a new registration has its own weight and metadata",
    lambda: instances("web"),
    [(1, {"v": "2"})],
)
send_command("deregister", "web")
expect(
    "consul 2541: an instance is removed from its agent too",
    lambda: (instances("web"), client.get("/v1/agent/service/web", headers=ROOT).status),
    ([], 404),
)
check(
    not server.get("/v1/praetor/summary?services=9&search=web").json["Services"],
    "consul 19820: and from the web UI's list",
)
register("3")
expect("nacos 14606: its successor is not in maintenance", lambda: instances("web", "?passing"), [(1, {"v": "3"})])
server.put("/v1/praetor/agent-command", {"Action": "start-maintenance", "Node": client.node, "ServiceName": "web"})
check(
    "_node_maintenance" not in client.manage("GET", "/v1/agent/checks"),
    "a command that names a service without its ID does not put the node in maintenance",
)
client.manage("PUT", "/v1/agent/service/register", {"Name": "meshed", "Port": 80, "Connect": {"SidecarService": {}}})
until(lambda: instances("meshed-sidecar-proxy"))
send_command("set-weights", "meshed", Weights={"Passing": 9, "Warning": 1})
weights = client.manage("GET", "/v1/agent/service/meshed-sidecar-proxy")["Weights"]
check(weights["Passing"] == 9, "nacos 8793: a weight reaches the sidecar, by whose weight the mesh balances", weights)
client.root_cli("maint", "-enable")
until(lambda: not instances("web", "?passing"))
send_command("end-maintenance")
expect("consul 9242: maintenance of another node is ended", lambda: len(instances("web", "?passing")), 1)
client.stop(signal.SIGKILL)
until(lambda: not instances("web", "?passing"))
send_command("force-leave")
expect("consul 1188: a failed node is removed", lambda: instances("web"), [])
done()
