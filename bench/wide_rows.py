"""The operations that wide.py times. Each returns its response, whose length shows whether two programs do the same work."""

import json
import os
import time
from collections.abc import Callable
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from urllib.parse import quote

import wide_dotnet
import wide_followers
import wide_xds
from wide_cluster import MANAGEMENT, Cluster, address, encode, intentions, key
from wide_login import log_in_and_out

Operation = Callable[[Cluster], bytes]
ROWS: dict[str, Operation] = {}
WATCHERS = 500


def row(name: str) -> Callable[[Operation], Operation]:
    return lambda operation: ROWS.setdefault(name, operation)


def read(
    name: str, path: str | Callable[[Cluster], str], changing: bool = False, client: bool = False, **options: Any
) -> None:
    """Adds a row that reads a path."""

    def operation(c: Cluster) -> bytes:
        if changing:
            c.change_catalog()
        return c.get(path(c) if callable(path) else path, at=c.client if client else c.server, **options)

    ROWS[f"http {'client ' * client}{name}{', changing' * changing}"] = operation


read("health of a random service", lambda c: f"/v1/health/service/{c.service()}?passing")
read("health of a random service", lambda c: f"/v1/health/service/{c.service()}?passing", client=True)
read("health of the largest service", "/v1/health/service/svc-0?passing", changing=True)
read("health of the largest service", "/v1/health/service/svc-0?passing", changing=True, client=True)
read(
    "health of the largest service, gzip",
    "/v1/health/service/svc-0",
    changing=True,
    headers={"Accept-Encoding": "gzip"},
)
read(
    "health with a filter",
    lambda c: (
        "/v1/health/service/svc-0?filter="
        + quote(f'Node.Meta.rack == "r{c.random.randrange(40)}" and "http" in Service.Tags')
    ),
)
read("critical checks", "/v1/health/state/critical", changing=True)
read("all checks", "/v1/health/state/any", changing=True)
read("all checks", "/v1/health/state/any", changing=True, client=True)
read("list of services", "/v1/catalog/services", changing=True)
read("list of nodes", "/v1/catalog/nodes", changing=True)
read("nodes by metadata", lambda c: f"/v1/catalog/nodes?node-meta=rack:r{c.random.randrange(40)}")
read("services of a node", lambda c: f"/v1/catalog/node/{c.node()}")
read("instances with a tag", lambda c: f"/v1/catalog/service/{c.service()}?tag=v1")
read("the UI's services", "/v1/internal/ui/services", changing=True)
read("the UI's nodes", "/v1/internal/ui/nodes", changing=True)
read("a random key", lambda c: f"/v1/kv/{key(c.random.randrange(c.keys))}")
read("a random key", lambda c: f"/v1/kv/{key(c.random.randrange(c.keys))}", client=True)
read("a KV prefix", lambda c: f"/v1/kv/app/{c.random.randrange(50)}/?recurse")
read("a KV prefix", lambda c: f"/v1/kv/app/{c.random.randrange(50)}/?recurse", client=True)
read("all keys", "/v1/kv/app/?keys")
read("the top KV directories", "/v1/kv/app/?keys&separator=/")
read("all sessions", "/v1/session/list")
read("all tokens", "/v1/acl/tokens", token=MANAGEMENT)
read("all policies", "/v1/acl/policies", token=MANAGEMENT)
read("all resolvers", "/v1/config/service-resolver")
read("all intentions", "/v1/connect/intentions")
read(
    "check an intention",
    lambda c: f"/v1/connect/intentions/check?source={c.service()}&destination=svc-{c.mesh_number()}",
)
read("a discovery chain", lambda c: f"/v1/discovery-chain/svc-{c.mesh_number()}")
read("a prepared query", lambda c: f"/v1/query/find-{c.service()}/execute")
read("a new leaf certificate", lambda c: f"/v1/agent/connect/ca/leaf/leaf-{c.next()}", client=True)
read("the agent's services", "/v1/agent/services", client=True)
read("metrics for Prometheus", "/v1/agent/metrics?format=prometheus")
read("save a snapshot", "/v1/snapshot", token=MANAGEMENT)
row("http list of services, with a random token")(
    lambda c: c.get("/v1/catalog/services", token=c.random.choice(c.tokens))
)
row("http client health, with a random token")(
    lambda c: c.get("/v1/health/service/svc-1", at=c.client, token=c.random.choice(c.tokens))
)
row("http write a key")(lambda c: c.call("PUT", f"/v1/kv/new/{c.next() % 100}", b"%d" % c.next()))
row("http client write a key")(lambda c: c.call("PUT", f"/v1/kv/new/{c.next() % 100}", b"%d" % c.next(), at=c.client))
row("http write and read 400 KB")(
    lambda c: c.call("PUT", "/v1/kv/large", c.random.randbytes(400_000)) and c.get("/v1/kv/large")
)
row("http a transaction of 64 writes")(
    lambda c: c.call(
        "PUT",
        "/v1/txn",
        [{"KV": {"Verb": "set", "Key": f"txn/{n}", "Value": encode(c.random.randbytes(100))}} for n in range(64)],
    )
)
row("http change an instance")(lambda c: c.change_catalog()[:0])
row("http client update a TTL check")(
    lambda c: c.call("PUT", f"/v1/agent/check/pass/ttl-{c.random.randrange(50)}", at=c.client)
)
row("http write service-defaults")(
    lambda c: c.call(
        "PUT",
        "/v1/config",
        {
            "Kind": "service-defaults",
            "Name": f"svc-{c.mesh_number()}",
            "Protocol": "http",
            "ExternalSNI": "",
            "MeshGateway": {"Mode": ("local", "remote")[c.next() % 2]},
        },
    )
)
row("http write a splitter")(
    lambda c: c.call(
        "PUT",
        "/v1/config",
        {
            "Kind": "service-splitter",
            "Name": f"svc-{c.mesh_number()}",
            "Splits": [
                {"Weight": (w := c.random.randrange(1, 99)), "ServiceSubset": "v0"},
                {"Weight": 100 - w, "ServiceSubset": "v1"},
            ],
        },
    )
)
row("http write intentions")(
    lambda c: c.call("PUT", "/v1/config", intentions(c.mesh_number(), c.next(), c.mesh_services))
)
row("http write proxy-defaults")(
    lambda c: c.call(
        "PUT",
        "/v1/config",
        {"Kind": "proxy-defaults", "Name": "global", "Config": {"local_connect_timeout_ms": 1000 + c.next()}},
    )
)
row("http client fire an event")(lambda c: c.call("PUT", "/v1/event/fire/deploy", b"%d" % c.next(), at=c.client))


@row("http client take and release a lock")
def lock(c: Cluster) -> bytes:
    session = json.loads(c.call("PUT", "/v1/session/create", {"TTL": "30s", "LockDelay": "0s"}, at=c.client))["ID"]
    for path in (
        f"kv/lock?acquire={session}",
        f"session/renew/{session}",
        f"kv/lock?release={session}",
        f"session/destroy/{session}",
    ):
        reply = c.call("PUT", f"/v1/{path}", at=c.client)
    return reply


@row("http create, use and delete a token")
def short_token(c: Cluster) -> bytes:
    token = json.loads(
        c.call(
            "PUT",
            "/v1/acl/token",
            {"Policies": [{"Name": "team-0"}], "ServiceIdentities": [{"ServiceName": c.service()}]},
            token=MANAGEMENT,
        )
    )
    c.get(f"/v1/kv/{key(0)}", at=c.client, token=token["SecretID"])
    return c.call("DELETE", f"/v1/acl/token/{token['AccessorID']}", token=MANAGEMENT)


@row("http client register and deregister a service")
def registration(c: Cluster) -> bytes:
    c.call(
        "PUT",
        "/v1/agent/service/register",
        {"ID": "short", "Name": c.service(), "Port": 80, "Check": {"TTL": "1h", "Status": "passing"}},
        at=c.client,
    )
    return c.call("PUT", "/v1/agent/service/deregister/short", at=c.client)


A, PTR, SRV = 1, 12, 33
row("dns a random service")(lambda c: c.resolve(f"{c.service()}.service.consul", A))
row("dns client a random service")(lambda c: c.resolve(f"{c.service()}.service.consul", A, at=c.client))
row("dns SRV with a tag")(lambda c: c.resolve(f"http.{c.service()}.service.consul", SRV))
row("dns the largest service, changing")(lambda c: c.change_catalog() and c.resolve("svc-0.service.consul", A))
row("dns client the largest service over TCP, changing")(
    lambda c: c.change_catalog() and c.resolve("svc-0.service.consul", SRV, at=c.client, tcp=True)
)
row("dns a node")(lambda c: c.resolve(f"{c.node()}.node.consul", A))
row("dns a reverse lookup")(
    lambda c: c.resolve(".".join(reversed(address(c.random.randrange(c.nodes)).split("."))) + ".in-addr.arpa", PTR)
)
row("dns client a missing service")(lambda c: c.resolve(f"missing-{c.next()}.service.consul", A, at=c.client, code=3))
row("dns a prepared query")(lambda c: c.resolve("find-svc-0.query.consul", A))

row("cli version")(lambda c: c.command("version")[:0])
row("cli members")(lambda c: c.command("members"))
row("cli kv get")(lambda c: c.command("kv", "get", key(c.random.randrange(c.keys)))[:0])
row("cli kv put")(lambda c: c.command("kv", "put", "from-cli", str(c.next())))
row("cli kv export")(lambda c: c.command("kv", "export", "app/"))
row("cli kv import of a fiftieth")(
    lambda c: c.command("kv", "import", "-", stdin=c.once("export", lambda: c.command("kv", "export", "app/7/")))
)
row("cli catalog nodes")(lambda c: c.command("catalog", "nodes", "-detailed"))
row("cli catalog services")(lambda c: c.command("catalog", "services", "-tags"))
row("cli acl token list")(lambda c: c.command("acl", "token", "list"))
row("cli watch a service once")(lambda c: c.command("watch", "-type=service", "-service=svc-0"))
row("cli lock")(lambda c: c.command("lock", "job", "true", at=c.client))
row("cli snapshot save")(lambda c: c.command("snapshot", "save", "saved.snap")[:0])
row("cli snapshot inspect")(
    lambda c: (
        c.once("snapshot", lambda: c.command("snapshot", "save", "kept.snap"))
        and c.command("snapshot", "inspect", "kept.snap")[:0]
    )
)


@row("cli validate a directory of services")
def validate(c: Cluster) -> bytes:
    def write() -> str:
        os.mkdir(directory := os.path.join(c.root, "services"))
        with open(os.path.join(directory, "agent.hcl"), "w") as file:
            file.write('data_dir = "data"\nbind_addr = "127.0.0.1"\n')
        for n in range(c.services // 4):
            with open(os.path.join(directory, f"{n}.hcl"), "w") as file:
                file.write(
                    f'service {{\n name = "s{n}"\n port = {n + 1}\n check {{\n  http = "http://127.0.0.1:{n + 1}/"\n  interval = "10s"\n }}\n}}\n'
                )
        return directory

    return c.command("validate", c.once("services", write))[:0]


read("checks by node metadata", lambda c: f"/v1/health/state/any?node-meta=n:{c.next()}")
read("usage", "/v1/operator/usage", changing=True)
read("the UI's summary", "/v1/praetor/summary", changing=True)
read("the UI's findings", "/v1/praetor/findings", changing=True)
read("the UI's node", lambda c: f"/v1/internal/ui/node/{c.node()}")
read("the UI's topology", lambda c: f"/v1/internal/ui/service-topology/svc-{c.mesh_number()}?kind=")
row("cli history")(lambda c: c.command("history"))


@row("cli status")
def status(c: Cluster) -> bytes:
    # The cluster has critical checks, so the command exits with 2. It exits with 3 until a row has updated the TTL checks.
    return c.command("status", exit_codes=(0, 2, 3))


@row("cli render a template once")
def render(c: Cluster) -> bytes:
    text = '{{ range service "svc-0" }}server {{ .Address }}:{{ .Port }};\n{{ end }}'
    c.once("template", lambda: Path(c.root, "upstream.tpl").write_text(text))
    return c.command("template", "-once", "-dry", "-template", "upstream.tpl:upstream.conf")


def watch(name: str, path: str) -> None:
    """Adds a row that changes the catalog, and reads the responses of all blocking queries."""

    def operation(c: Cluster) -> bytes:
        watchers = c.once(
            path, lambda: [HTTPConnection("127.0.0.1", c.server.http, timeout=300) for _ in range(WATCHERS)]
        )
        index = c.server.request("GET", path, headers={"X-Consul-Token": c.token}).headers["X-Consul-Index"]
        for watcher in watchers:
            watcher.request("GET", f"{path}?index={index}", headers={"X-Consul-Token": c.token})
        # A blocking query sends nothing when it begins to wait. This pause also sets the rate of ten changes per second.
        time.sleep(0.1)
        c.call(
            "PUT",
            "/v1/catalog/register",
            {
                "Node": "watched",
                "Address": address(c.next() % 50_000),
                "Service": {"Service": "svc-1", "Tags": [str(c.next())]},
            },
        )
        return [bytes(watcher.getresponse().read()) for watcher in watchers][0]

    row(f"http {WATCHERS} watchers of {name}, one change")(operation)


watch("the list of services", "/v1/catalog/services")
watch("the list of nodes", "/v1/catalog/nodes")
watch("a service's health", "/v1/health/service/svc-1")
row("http log in with a JWT, and log out")(log_in_and_out)
row("dotnet read a random key")(wide_dotnet.read_key)
row("dotnet health of a random service")(wide_dotnet.read_healthy_instances)
row("dotnet load a KV prefix as configuration")(wide_dotnet.load_configuration)
row("stream the state of a KV prefix")(wide_followers.read_stream_state)
row("stream one changed key")(wide_followers.change_streamed_key)
row("template of the largest service, one change")(wide_followers.change_template)
row("replicate one policy")(wide_followers.replicate_policy)
row("replicate one config entry")(wide_followers.replicate_config_entry)
row("peering one changed instance")(wide_followers.change_exported_instance)
row("xds one changed endpoint")(wide_xds.change_endpoint)
row("xds one changed intention")(wide_xds.change_intention)
row("xds one changed config entry")(wide_xds.change_config_entry)
row("xds register, configure and deregister a new proxy")(wide_xds.configure_new_proxy)


# The sidecars keep running their checks, so only the restore follows this row.
@row("http client add and remove a sidecar")
def sidecar(c: Cluster) -> bytes:
    def register(name: str, port: int) -> bytes:
        proxy = {"Port": port, "Checks": [{"Name": "alias", "AliasService": name}]}
        return c.call(
            "PUT",
            "/v1/agent/service/register",
            {"Name": name, "Port": 80, "Connect": {"SidecarService": proxy}},
            at=c.client,
        )

    c.once("sidecars", lambda: [register(f"meshed-{n}", 30_000 + n) for n in range(c.mesh_services)])
    register("meshed-0-more", 29_999)
    return c.call("PUT", "/v1/agent/service/deregister/meshed-0-more", at=c.client)


# This row comes last, because a restore changes what the other rows would measure.
row("cli snapshot restore")(
    lambda c: (
        c.once("snapshot", lambda: c.command("snapshot", "save", "kept.snap"))
        and c.command("snapshot", "restore", "kept.snap")
    )
)
