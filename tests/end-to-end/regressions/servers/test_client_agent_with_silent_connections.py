"""A firewall drops the packets of a client agent's connections to port 8300, while gossip keeps working.

Expected: blocking queries move to a working server soon. They took up to a minute, so a client could miss that its lock
was gone. A write that its client has given up on does not arrive when the network heals.
"""

import time

import pytest

from harness.clusters import list_server_connections, start_client, try_write
from harness.faults import set_firewall
from harness.waiting import happens_within, run_in_background, wait_until

# The promise is 15 seconds. The rest is a margin for a busy test host.
MOVE_SECONDS = 25


def start_connected_client():
    """Returns a client agent, and the address of the server that it uses."""
    agent = start_client(3)
    wait_until(
        lambda: agent.try_get("/v1/agent/self")["Stats"]["consul"]["known_servers"] == "3" and try_write(agent, "k"),
        "the client agent knows three servers, and writes",
    )
    addresses = [line.split()[3].removesuffix(":8300") for line in list_server_connections(agent)]
    return agent, max(addresses, key=addresses.count)


@pytest.mark.full(reason="it waits for the timeouts of silent connections")
@pytest.mark.parametrize("fault", ["open connections", "two servers"])
def test_blocking_query_leaves_a_silent_connection(servers, fault):
    agent, used = start_connected_client()
    reachable, other = (it for it in servers if it.address != used)
    index = agent.get("/v1/kv/k").index
    if fault == "open connections":
        # The probe opens its connection later, so the server keeps passing its probes.
        ports = ", ".join(line.split()[2].rpartition(":")[2] for line in list_server_connections(agent))
        rules = [f"ip saddr {agent.address} tcp sport {{ {ports} }} drop"]
        rules += [f"ip daddr {agent.address} tcp dport {{ {ports} }} drop"]
    else:
        rules = [f"ip saddr {agent.address} ip daddr {{ {used}, {other.address} }} tcp dport 8300 drop"]
        rules += [f"ip daddr {agent.address} ip saddr {{ {used}, {other.address} }} tcp sport 8300 drop"]
    waiting = run_in_background(lambda: agent.get(f"/v1/kv/k?raw&index={index}"))

    set_firewall(*rules)
    began = time.monotonic()
    reachable.put("/v1/kv/k", "changed").require_ok()

    assert waiting.result().text == "changed", "the blocking query gets the change"
    assert time.monotonic() - began < MOVE_SECONDS, "the blocking query moves soon"


@pytest.mark.full(reason="it waits for the timeouts of silent connections")
def test_blocking_health_query_leaves_a_silent_subscription(servers):
    agent, _ = start_connected_client()
    registration = {"Node": "outside", "Address": "192.0.2.1", "Service": {"Service": "web", "Port": 1}}
    servers[0].put("/v1/catalog/register", registration).require_ok()
    index = agent.get("/v1/health/service/web").index
    subscribed = agent.get(f"/v1/health/service/web?index={index}&wait=1s")
    assert subscribed.headers["X-Consul-Query-Backend"] == "streaming", "the agent has a subscription"
    waiting = run_in_background(lambda: agent.get(f"/v1/health/service/web?index={subscribed.index}"))

    ports = ", ".join(line.split()[2].rpartition(":")[2] for line in list_server_connections(agent))
    set_firewall(
        f"ip saddr {agent.address} tcp sport {{ {ports} }} drop",
        f"ip daddr {agent.address} tcp dport {{ {ports} }} drop",
    )
    began = time.monotonic()
    servers[0].put("/v1/catalog/register", {**registration, "Service": {"Service": "web", "Port": 2}}).require_ok()

    assert waiting.result().json[0]["Service"]["Port"] == 2, "the blocking query gets the change"
    assert time.monotonic() - began < MOVE_SECONDS, "the subscription moves soon"


@pytest.mark.parametrize("other_write_waits", [False, True])
def test_write_of_an_impatient_client_does_not_arrive_later(agent, other_write_waits):
    client = start_client(1)
    wait_until(lambda: try_write(client, "k"), "the client agent writes")
    connections = {line.split()[2] for line in list_server_connections(client)}
    set_firewall(f"ip saddr {client.address} tcp dport 8300 drop", f"ip daddr {client.address} tcp sport 8300 drop")

    if other_write_waits:
        run_in_background(lambda: try_write(client, "patient", timeout=60))
    assert not try_write(client, "late", timeout=0.3)
    wait_until(
        lambda: connections - {line.split()[2] for line in list_server_connections(client)},
        "the client agent resets its connection before the timeout for silent connections",
        seconds=8,
    )
    set_firewall()

    assert not happens_within(lambda: agent.get("/v1/kv/late").status == 200, seconds=3), "the write stays failed"
