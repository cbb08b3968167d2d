"""An idle TCP connection stopped all others; a node whose address is its own DNS name sent the server round in
circles; labels too many were ignored.

https://github.com/hashicorp/consul/issues/3859
https://github.com/hashicorp/consul/issues/4907
https://github.com/hashicorp/consul/issues/3200
https://github.com/hashicorp/consul/issues/3877
"""

import socket

from harness.dns import parse_status


def test_idle_tcp_connections_and_recursor_loops(agent):
    idle = [socket.create_connection((agent.address, 8600)) for _ in range(200)]
    half = socket.create_connection((agent.address, 8600))
    half.sendall(b"\x00\x40abc")
    junk = socket.create_connection((agent.address, 8600))
    junk.sendall(b"\x00\x03abc")
    assert agent.resolve("+tcp", "n0.node.consul") == [agent.address], (
        f"{len(idle)} idle connections block no other client"
    )
    agent.put(
        "/v1/catalog/register",
        {
            "Node": "me",
            "Address": "me.node.consul",
            "Service": {"Service": "self", "Address": "self.service.consul", "Port": 1},
        },
    )
    agent.put("/v1/catalog/register", {"Node": "ping", "Address": "pong.node.consul"})
    agent.put("/v1/catalog/register", {"Node": "pong", "Address": "ping.node.consul"})
    for name in ("me.node.consul", "self.service.consul", "ping.node.consul"):
        for kind in ("A", "ANY", "SRV"):
            out = agent.dig(name, kind)
            assert parse_status(out) in ("NOERROR", "NXDOMAIN", "SERVFAIL"), f"{name} {kind} gets a response"
    agent.put("/v1/catalog/register", {"Node": "n", "Address": "10.1.1.1", "Service": {"Service": "foo", "Port": 80}})
    assert (
        agent.resolve("foo.service.dc1.consul") == ["10.1.1.1"]
        and parse_status(agent.dig("foo.service.dc1.extra.consul")) == "NXDOMAIN"
    ), "a name with an extra label gets NXDOMAIN"
    assert agent.is_running() and agent.resolve("foo.service.consul") == ["10.1.1.1"], "the agent still responds"
