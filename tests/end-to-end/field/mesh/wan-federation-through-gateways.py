"""Public reports about WAN federation through mesh gateways (the numbers are those of hashicorp/consul)."""

# full: waits for checks of gateways and for the WAN pool
from cluster import SHORT, members
from mesh import *

os.chdir(temp())
subprocess.run([BINARY, "tls", "ca", "create"], check=True, capture_output=True)


def server(which, node, **keys):
    dc = f"dc{which + 1}"
    subprocess.run(
        [BINARY, "tls", "cert", "create", "-server", "-dc", dc, "-node", node], check=True, capture_output=True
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
        which=which,
        node=node,
        config={
            **SHORT,
            **GRPC_PORT,
            "datacenter": dc,
            "primary_datacenter": "dc1",
            "tls": {"internal_rpc": tls},
            "connect": {"enable_mesh_gateway_wan_federation": True},
            "primary_gateways_interval": "2s",
            **keys,
        },
    )


def mesh_gateway(at, port, wan="127.0.0.1"):
    return run_proxy(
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


def connected(what):
    for at, dc in ((second, "dc1"), (first, "dc2")):
        check(
            until(lambda: at.put(f"/v1/kv/probe?dc={dc}").status == 200, 0.3),
            f"{what}: {dc} is reached",
            at.output()[-600:],
        )


first = server(0, "ceph-1.infra.example.com")
first_gateway = mesh_gateway(first, 16301)
second = server(1, "SRV-Two", primary_gateways=["localhost:16301", "localhost:16303"])
second_gateway = mesh_gateway(second, 16302)
connected("12614: names of servers have dots and capitals")

second_gateway.kill()
mesh_gateway(second, 16304, "localhost")
connected("10132: the secondary's only gateway has a new address")
first_gateway.kill()
first_gateway = mesh_gateway(first, 16303)
connected("7339: the primary's only gateway has a new address")
first.stop()
first.start()
connected("12658: the primary's server has restarted")
second.stop()
second.configure({**json.load(open(f"{second.files}/a.json")), "primary_gateways": ["127.0.0.1:1"]})
second.start()
connected("9342: the secondary restarts with outdated primary_gateways")
expect(
    "9199: all servers are alive",
    lambda: [*members(first, "?wan=1").values(), *members(second, "?wan=1").values()],
    [1] * 4,
)
done()
