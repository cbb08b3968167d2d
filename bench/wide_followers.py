"""The operations of wide.py in which something follows the cluster: a stream, a template, another datacenter or a peer.

Each operation makes one change, and returns when the follower has that change. The follower's processor time counts too.
"""

import json
import os
import subprocess
import time
from collections.abc import Callable
from http.client import HTTPConnection, HTTPResponse
from pathlib import Path
from typing import Any

from side_by_side import Agent, release
from wide_cluster import MANAGEMENT, Cluster, Unsupported, address, build_acl, key

# The first replication of the large cluster takes the longest.
WAIT_SECONDS_MAX = 120


def open_stream(c: Cluster, prefix: str) -> HTTPResponse:
    """Returns the stream after its initial state."""
    connection = HTTPConnection("127.0.0.1", c.server.http, timeout=WAIT_SECONDS_MAX)
    connection.request("GET", f"/v1/praetor/watch?prefix={prefix}", headers={"X-Consul-Token": c.token})
    stream = connection.getresponse()
    if stream.status != 200:
        raise Unsupported(f"the change stream: {stream.status}")
    skip_to(stream, b"event: synced\n")
    return stream


def skip_to(stream: HTTPResponse, line: bytes) -> None:
    if line not in iter(stream.readline, b""):
        raise ConnectionError(f"the change stream has ended before {line!r}")


def read_stream_state(c: Cluster) -> bytes:
    open_stream(c, f"app/{c.random.randrange(50)}/").close()
    return b""


def change_streamed_key(c: Cluster) -> bytes:
    stream = c.once("stream", lambda: open_stream(c, "app/"))
    c.call("PUT", f"/v1/kv/{key(c.random.randrange(c.keys))}", b"%d" % c.next())
    skip_to(stream, b"event: change\n")
    return b""


def change_template(c: Cluster) -> bytes:
    def start() -> None:
        c.command("template", "-version")
        Path(c.root, "followed.tpl").write_text('{{ range service "svc-0" }}{{ .Address }}:{{ .Port }};\n{{ end }}')
        command = [c.binary, "template", f"-consul-addr=127.0.0.1:{c.server.http}", "-template=followed.tpl:followed"]
        c.followers.append(subprocess.Popen(command, cwd=c.root, env=dict(os.environ, CONSUL_HTTP_TOKEN=c.token)))

    c.once("renderer", start)
    port, rendered = move_instance(c, "svc-0"), Path(c.root, "followed")
    wait_for(lambda: rendered.exists() and f"{address(60_000)}:{port};" in rendered.read_text())
    return b""


def replicate_policy(c: Cluster) -> bytes:
    secondary = c.once("policies", lambda: start_secondary(c, "dc2"))
    policy = json.loads(c.call("PUT", "/v1/acl/policy", {"Name": f"replicated-{c.next()}"}, token=MANAGEMENT))
    wait_for_text(secondary, f"/v1/acl/policy/{policy['ID']}?stale", policy["Name"])
    return b""


def replicate_config_entry(c: Cluster) -> bytes:
    secondary = c.once("entries", lambda: start_secondary(c, "dc3"))
    name = f"replicated-{c.next()}"
    c.call("PUT", "/v1/config", {"Kind": "service-defaults", "Name": name})
    wait_for_text(secondary, f"/v1/config/service-defaults/{name}", name)
    return b""


def change_exported_instance(c: Cluster) -> bytes:
    def start() -> Agent:
        if release(c.binary) < (1, 14):
            raise Unsupported("this release has no peering")
        peer = start_server(c, "peer", acl=build_acl(initial_management=MANAGEMENT), connect={"enabled": True})
        token = json.loads(c.call("POST", "/v1/peering/token", {"PeerName": "peer"}, token=MANAGEMENT))
        c.call("POST", "/v1/peering/establish", {"PeerName": "dc1", **token}, at=peer, token=MANAGEMENT)
        services = [{"Name": "*", "Consumers": [{"Peer": "peer"}]}]
        c.call("PUT", "/v1/config", {"Kind": "exported-services", "Name": "default", "Services": services})
        # Services are sent in the order of their names.
        wait_for_text(peer, "/v1/health/service/svc-99?peer=dc1", "svc-99")
        return peer

    peer = c.once("peer", start)
    port = move_instance(c, "svc-1")
    wait_for_text(peer, "/v1/health/service/svc-1?peer=dc1", f'"Port":{port},')
    return b""


def move_instance(c: Cluster, service: str) -> int:
    """Gives an instance of the service a port that no other instance has, and returns that port."""
    port = 10_000 + c.next() % 50_000
    instance = {"Node": "moving", "Address": address(60_000), "Service": {"Service": service, "Port": port}}
    c.call("PUT", "/v1/catalog/register", instance)
    return port


def start_secondary(c: Cluster, datacenter: str) -> Agent:
    secondary = start_server(
        c,
        datacenter,
        primary_datacenter="dc1",
        acl=build_acl(replication=MANAGEMENT),
        retry_join_wan=[f"127.0.0.1:{c.server.wan}"],
    )
    wait_for_text(secondary, "/v1/acl/policies?stale", f'"team-{c.token_count - 1}"')
    wait_for_text(secondary, "/v1/config/service-resolver", f'"svc-{c.mesh_services - 1}"')
    return secondary


def start_server(c: Cluster, datacenter: str, **settings: Any) -> Agent:
    server = Agent(c.binary, c.root, datacenter)
    server.start(datacenter=datacenter, **settings)
    c.followers.append(server.popen)
    server.ready()
    return server


def wait_for_text(agent: Agent, path: str, text: str) -> None:
    """Uses blocking queries where the endpoint has them, so that the wait itself costs little."""
    index = "0"

    def has_text() -> bool:
        nonlocal index
        query = f"{path}{'&' if '?' in path else '?'}index={index}&wait=1s"
        response = agent.request("GET", query, headers={"X-Consul-Token": MANAGEMENT})
        index = response.headers.get("X-Consul-Index", "0")
        if response.status != 200:
            time.sleep(0.2)
        return response.status == 200 and text.encode() in response.body

    wait_for(has_text)


def wait_for(is_done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + WAIT_SECONDS_MAX
    while not is_done():
        if time.monotonic() > deadline:
            raise TimeoutError("the follower has not received the change")
        time.sleep(0.002)
