"""In Consul a listener on "::" or "0.0.0.0" takes both families.

Expected: HTTP, DNS, gossip and the server port respond on 127.0.0.1 and on ::1, and a client of IPv4 is known by its
IPv4 address.

https://github.com/hashicorp/consul/issues/705
https://github.com/hashicorp/consul/issues/8125
"""

import socket

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import WAIT_SECONDS, wait_until


def is_open(host, port):
    try:
        return not socket.create_connection((host, port), WAIT_SECONDS).close()
    except OSError:
        return False


def test_wildcard_addresses_accept_ipv4_and_ipv6():
    for wildcard in "::", "0.0.0.0":
        agent = Agent(
            bind=False,
            role=("-dev",),
            config={
                "bind_addr": wildcard,
                "client_addr": wildcard,
                "advertise_addr": get_address(),
                "http_config": {"allow_write_http_from": ["127.0.0.0/8"]},
            },
        )
        assert agent.put("/v1/kv/k", "v").status == 200, (
            f"bound to {wildcard}, a client of IPv4 is in its allowed network"
        )
        wait_until(lambda: "from=127." in agent.read_log(), "the log has the client's IPv4 address")
        assert "::ffff:" not in agent.read_log(), "the log has no IPv4-mapped address"
        for agent.address in "127.0.0.1", "::1":
            closed = [port for port in (8300, 8301, 8302, 8500, 8600) if not is_open(agent.address, port)]
            assert not closed, f"bound to {wildcard}, all TCP ports are open at {agent.address}"
            assert agent.resolve("consul.service.consul") == [get_address()], (
                f"bound to {wildcard}, DNS over UDP responds at {agent.address}"
            )
        agent.kill()
