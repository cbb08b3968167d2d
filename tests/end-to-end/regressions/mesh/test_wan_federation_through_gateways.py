"""Public reports about WAN federation through mesh gateways (the numbers are those of hashicorp/consul)."""

import json
import subprocess

import pytest

from harness.agents import Agent
from harness.clusters import SHORT_TIMEOUTS, read_members
from harness.files import get_binary
from harness.mesh import GRPC_PORT, start_proxy
from harness.waiting import wait_for_value, wait_until


def start_federated_server(host, node, **keys):
    dc = f"dc{host + 1}"
    subprocess.run(
        [get_binary(), "tls", "cert", "create", "-server", "-dc", dc, "-node", node], check=True, capture_output=True
    )
    tls = {
        "ca_file": "consul-agent-ca.pem",
        "cert_file": f"{dc}-server-consul-0.pem",
        "key_file": f"{dc}-server-consul-0-key.pem",
        "verify_incoming": True,
        "verify_outgoing": True,
        "verify_server_hostname": True,
    }
    return Agent(
        host=host,
        node=node,
        config={
            **SHORT_TIMEOUTS,
            **GRPC_PORT,
            "datacenter": dc,
            "primary_datacenter": "dc1",
            "tls": {"internal_rpc": tls},
            "connect": {"enable_mesh_gateway_wan_federation": True},
            "primary_gateways_interval": "2s",
            **keys,
        },
    )


def start_mesh_gateway(at, port, wan="127.0.0.1"):
    return start_proxy(
        at,
        "-gateway",
        "mesh",
        "-register",
        "-expose-servers",
        "-address",
        f"127.0.0.1:{port}",
        "-wan-address",
        f"{wan}:{port}",
    )


@pytest.mark.full(reason="it waits for checks of gateways and for the WAN pool")
def test_wan_federation_through_gateways():
    subprocess.run([get_binary(), "tls", "ca", "create"], check=True, capture_output=True)

    def wait_for_federation(what):
        for at, dc in ((second, "dc1"), (first, "dc2")):
            wait_until(lambda: at.put(f"/v1/kv/probe?dc={dc}").status == 200, f"{what}: {dc} is reached", pause=0.3)

    first = start_federated_server(0, "ceph-1.infra.example.com")
    first_gateway = start_mesh_gateway(first, 16301)
    second = start_federated_server(1, "SRV-Two", primary_gateways=["localhost:16301", "localhost:16303"])
    second_gateway = start_mesh_gateway(second, 16302)
    wait_for_federation("#12614: names of servers have dots and capitals")

    second_gateway.kill()
    start_mesh_gateway(second, 16304, "localhost")
    wait_for_federation("#10132: the secondary's only gateway has a new address")
    first_gateway.kill()
    first_gateway = start_mesh_gateway(first, 16303)
    wait_for_federation("#7339: the primary's only gateway has a new address")
    first.stop()
    first.start()
    wait_for_federation("#12658: the primary's server has restarted")
    second.stop()
    second.configure({**json.load(open(f"{second.config_dir}/a.json")), "primary_gateways": ["127.0.0.1:1"]})
    second.start()
    wait_for_federation("#9342: the secondary restarts with outdated primary_gateways")
    wait_for_value(
        lambda: [*read_members(first, "?wan=1").values(), *read_members(second, "?wan=1").values()],
        [1] * 4,
        "#9199: all servers are alive",
    )
