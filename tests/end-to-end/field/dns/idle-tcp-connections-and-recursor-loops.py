"""https://github.com/hashicorp/consul/issues/3859 , https://github.com/hashicorp/consul/issues/4907 , https://github.com/hashicorp/consul/issues/3200 , https://github.com/hashicorp/consul/issues/3877
An idle TCP connection stopped all others; a node whose address is its own DNS name sent the server round in circles; labels too many were ignored.
"""

from field import *
import socket

a = Agent()
idle = [socket.create_connection((a.host, 8600)) for _ in range(200)]
half = socket.create_connection((a.host, 8600))
half.sendall(b"\x00\x40abc")
junk = socket.create_connection((a.host, 8600))
junk.sendall(b"\x00\x03abc")
check(a.short("+tcp", "n0.node.consul") == [a.host], "200 idle connections stop nobody")
a.put(
    "/v1/catalog/register",
    {
        "Node": "me",
        "Address": "me.node.consul",
        "Service": {"Service": "self", "Address": "self.service.consul", "Port": 1},
    },
)
a.put("/v1/catalog/register", {"Node": "ping", "Address": "pong.node.consul"})
a.put("/v1/catalog/register", {"Node": "pong", "Address": "ping.node.consul"})
for name in ("me.node.consul", "self.service.consul", "ping.node.consul"):
    for kind in ("A", "ANY", "SRV"):
        out = a.dig(name, kind)
        check(status(out) in ("NOERROR", "NXDOMAIN", "SERVFAIL"), f"{name} {kind} is answered", out)
a.put("/v1/catalog/register", {"Node": "n", "Address": "10.1.1.1", "Service": {"Service": "foo", "Port": 80}})
check(
    a.short("foo.service.dc1.consul") == ["10.1.1.1"] and status(a.dig("foo.service.dc1.extra.consul")) == "NXDOMAIN",
    "a label too many is NXDOMAIN",
)
check(a.process.poll() is None and a.short("foo.service.consul") == ["10.1.1.1"], "the agent lives")
done()
