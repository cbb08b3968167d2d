"""Agents with the memory of a container, and the requests and metrics that several tests share."""

import base64
import collections
import http.client
import os
import re
import threading
from concurrent.futures import ThreadPoolExecutor

from harness import pki
from harness.acl import ROOT, AclAgent, build_token_header
from harness.agents import Response
from harness.clusters import wait_for_leader
from harness.files import encode
from harness.hosts import get_address
from harness.mesh import GRPC_PORT
from overload import memory_limits

Lost = collections.namedtuple("Lost", "text status", defaults=[0])
# The agents of this test. Each test has its own process.
started_agents = []
_connections = threading.local()


def call(agent, method, path, body=None, token=ROOT, source="127.0.0.1"):
    """Sends a request over a connection that the thread keeps. The status is 0 if the connection breaks."""
    key = (agent.pid, source)
    connection = vars(_connections).setdefault(
        key, http.client.HTTPConnection(agent.address, 8500, timeout=100, source_address=(source, 0))
    )
    try:
        connection.request(method, path, None if body is None else encode(body), token)
        return Response(connection.getresponse())
    except (OSError, http.client.HTTPException) as broken:
        connection.close()
        return Lost(repr(broken))


def assert_all_succeed(send, items, threads=16):
    with ThreadPoolExecutor(threads) as pool:
        failed = [it for it in pool.map(send, items) if it.status != 200]
    assert not failed, f"all requests succeed, but {len(failed)} failed, for example with {failed[0]}"


def start_agent(host, mib, config=None, join=0, **options):
    """Starts an agent with the memory of a container of `mib` MiB. None is no limit."""
    config = {**GRPC_PORT, "telemetry": {"prometheus_retention_time": "1h", "disable_hostname": True}, **(config or {})}
    flags = ("-retry-join", get_address(join), "-retry-interval", "1s")
    started_agents.append(LimitedAgent(mib, *flags, host=host, config=config, **options))
    return started_agents[-1]


class LimitedAgent(AclAgent):
    """Each start gets a new control group, with the current value of `mib`."""

    def __init__(self, mib, *flags, config, **options):
        self.mib = mib
        self.has_acls = "acl" in config
        super().__init__(*flags, config=config, **options)

    def build_command(self):
        self.launcher = memory_limits.create_launcher(self.mib) if self.mib else ()
        return super().build_command()


def start_servers(mib, config):
    """Starts three servers, and returns them with the leader first."""
    servers = [start_agent(n, mib, config, role=("-server", "-bootstrap-expect", "3"), wait=False) for n in range(3)]
    for server in servers:
        server.wait_until_ready()
    leader = wait_for_leader(servers)
    return sorted(servers, key=lambda it: it is not leader)


def create_tokens(agent, count, rules):
    body = {"Policies": [{"ID": agent.create_policy(rules)["ID"]}]}
    return [build_token_header(agent.manage("PUT", "/v1/acl/token", body)) for _ in range(count)]


def read_metrics(agent):
    return call(agent, "GET", "/v1/agent/metrics?format=prometheus").text


def read_gauge(agent, name):
    found = re.search(rf"^\w*{name}\w*(?:\{{.*\}})? (\S+)", read_metrics(agent), re.M)
    assert found, f"{agent.node} reports the metric {name}"
    return float(found[1])


def read_rejections(agent):
    return {
        reason
        for reason, count in re.findall(r'overload_rejected\w*\{.*?reason="(\w+)".*?\} (\S+)', read_metrics(agent))
        if float(count)
    }


def register(agent, node, service, token=ROOT, **fields):
    return call(
        agent, "PUT", "/v1/catalog/register", {"Node": node, "Address": "10.0.0.1", "Service": service, **fields}, token
    )


def register_like_nomad(agent, name, n, token=ROOT):
    """Registers an instance with 12 tags for Traefik and two checks. Each node has 20 instances."""
    id = f"_nomad-task-{n:036}-group-{name}-http"
    tags = [f"traefik.http.routers.frontend-{it}.rule=Host(`shop{it}.example.com`)" for it in range(12)]
    checks = [
        {
            "CheckID": f"_nomad-check-{kind}{n:032}",
            "Name": kind,
            "ServiceID": id,
            "Status": "passing",
            "Output": "200 OK " * 10,
        }
        for kind in ("live", "ready")
    ]
    return register(
        agent, f"host{n // 20}", {"ID": id, "Service": name, "Tags": tags, "Port": 8080}, token, Checks=checks
    )


def build_proxy(name, upstreams=(), **fields):
    listed = [{"DestinationName": it, "LocalBindPort": 9000 + n} for n, it in enumerate(upstreams)]
    return {
        "Kind": "connect-proxy",
        "Service": f"{name}-proxy",
        "Port": 20000,
        "Proxy": {"DestinationServiceName": name, "Upstreams": listed, **fields},
    }


def create_secure_config():
    """Issues certificates, and returns a configuration with mTLS and a gossip key."""
    pki.issue_certificate("root", "root", pki.CA_EXTENSIONS)
    pki.issue_certificate("agent", "agent", "subjectAltName=DNS:server.dc1.consul", issuer="root")
    return {
        "tls": {"defaults": {**pki.build_tls_files("agent"), "verify_incoming": True, "verify_outgoing": True}},
        "encrypt": base64.b64encode(os.urandom(32)).decode(),
        "ports": {"grpc": 8502, "https": pki.HTTPS_PORT},
    }
