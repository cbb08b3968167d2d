"""What the cases about `praetor status` share: a cluster with all security settings, in which it finds nothing."""

from cluster import *
from machines import *

READ_ALL = 'service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }'
# A proxy connects to its agent without TLS.
OWN = {**SHORT, "ports": {"grpc": 8502}}


def healthy_cluster(clients):
    """Three servers and some client agents. Returns both lists when the status is green."""
    servers = [Machine(n, f"s{n + 1}", OWN) for n in range(3)]
    workers = [Machine(3 + n, f"c{n + 1}", OWN) for n in range(clients)]
    for_servers, for_clients = servers[0].init()
    for machine in servers[1:] + workers:
        check(
            (got := machine.set_up("join", for_servers if machine in servers else for_clients)).returncode == 0,
            f"{machine.node} joins",
            got.err,
        )
        machine.start()
    green(servers[0], "the new cluster")
    return servers, workers


def single_server():
    """Starts much faster than a cluster. Its status always warns about the quorum, so use `clears` instead of `green`."""
    machine = Machine(0, "s1", OWN)
    machine.for_clients = machine.init()[1]
    return machine


def clears(agent, kind, what):
    """Waits until `status` has examined everything, and has no finding of a kind."""
    kinds = lambda: {it["Kind"] for it in agent.manage("GET", "/v1/praetor/status")["Findings"]}
    check(until(lambda: not {kind, "not-examined"} & kinds(), 0.5), what, kinds())


def register_with_sidecar(agent, name, upstreams=()):
    own = {"Proxy": {"Upstreams": upstreams}, "Checks": [{"Name": "listens", "TTL": "1h", "Status": "passing"}]}
    agent.manage("PUT", "/v1/agent/service/register", {"Name": name, "Port": 8080, "Connect": {"SidecarService": own}})


def green(agent, what):
    check(
        until(lambda: agent.cli("status").returncode == 0, 0.5), f"{what}: status exits with 0", agent.cli("status").out
    )


def reports(agent, code, pattern, what):
    """Waits until `status` exits with the code, and prints something that matches the pattern."""

    def matches():
        got = agent.cli("status")
        return got.returncode == code and re.search(pattern, got.out, re.S)

    check(until(matches, 0.5), what, agent.cli("status").out)


def findings(agent, headers=ROOT):
    return agent.get("/v1/praetor/findings", headers=headers).json


def service_token(agent, name):
    return agent.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": name}]})["SecretID"]
