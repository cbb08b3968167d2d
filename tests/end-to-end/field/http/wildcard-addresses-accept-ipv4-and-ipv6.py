"""https://github.com/hashicorp/consul/issues/705 , https://github.com/hashicorp/consul/issues/8125
In Consul a listener on "::" or "0.0.0.0" takes both families. Expected: HTTP, DNS, gossip and the server port answer on 127.0.0.1 and on ::1, and
a client of IPv4 is known by its IPv4 address.
"""

import socket

from cluster import *

own_network()


def opens(host, port):
    try:
        return not socket.create_connection((host, port), WAIT_MAX).close()
    except OSError:
        return False


for wildcard in "::", "0.0.0.0":
    a = Agent(
        bind=False,
        role=("-dev",),
        config={
            "bind_addr": wildcard,
            "client_addr": wildcard,
            "advertise_addr": address(),
            "http_config": {"allow_write_http_from": ["127.0.0.0/8"]},
        },
    )
    check(a.put("/v1/kv/k", "v").status == 200, f"bound to {wildcard}, a client of IPv4 is in its allowed network")
    check(
        until(lambda: "from=127." in a.output()) and "::ffff:" not in a.output(),
        "and is logged with its IPv4 address",
        a.output()[-500:],
    )
    for a.host in "127.0.0.1", "::1":
        closed = [port for port in (8300, 8301, 8302, 8500, 8600) if not opens(a.host, port)]
        check(not closed, f"bound to {wildcard}, all TCP ports are open at {a.host}", closed)
        check(a.short("consul.service.consul") == [address()], f"bound to {wildcard}, DNS over UDP answers at {a.host}")
    a.stop(signal.SIGKILL)
done()
