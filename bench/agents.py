#!/usr/bin/env python3
"""The processor time of three servers while each of many client agents receives 100 DNS queries a second about 20
services of 10 instances.

    bench/agents.py NAME=BINARY [NAME=BINARY ...] [--agents 10,30,100] [--seconds N]

Prints the servers' share of one core without and with the queries, their memory, and how many queries got a response.
If that is less than was asked, the host was the limit: compare the time for each response then.
"""

import argparse
import json
import socket
import struct
import time

from side_by_side import Agent, Bench, seconds_until

SERVICES, INSTANCES, RATE = 20, 10, 100
QUERIES = [
    struct.pack(">6H", n, 0, 1, 0, 0, 0) + b"\x03s%02d\x07service\x06consul\0\0\1\0\1" % n for n in range(SERVICES)
]


def cpu_seconds(agents):
    return sum(agent.read_processor_seconds() for agent in agents)


def ask(clients, seconds):
    """Asks at the fixed rate, or as near to it as the host allows. Returns how many responses had records."""
    sockets = [socket.socket(type=socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) for _ in clients]
    began, step, responses = time.time(), 0, 0
    while time.time() < began + seconds:
        for at, (s, a) in enumerate(zip(sockets, clients)):
            s.sendto(QUERIES[(step + at) % SERVICES], ("127.0.0.1", a.dns))
            try:
                while True:
                    responses += s.recv(512)[7] > 0
            except BlockingIOError:
                pass
        step += 1
        time.sleep(max(0, began + step / RATE - time.time()))
    for s in sockets:
        s.close()
    return responses


class AgentsBench(Bench):
    def __init__(self, name, binary, seconds, sizes):
        super().__init__(binary, seconds)
        self.name, self.sizes = name, sizes

    def grow(self):
        lead, _ = self.three(default_timing=True)
        for n in range(SERVICES * INSTANCES):
            name = f"s{n % SERVICES:02d}"
            body = {
                "Node": f"n{n}",
                "Address": f"10.0.0.{n + 1}",
                "Service": {"Service": name, "Port": 80},
                "Check": {"Name": "alive", "ServiceID": name, "Status": "passing"},
            }
            assert lead.call("PUT", "/v1/catalog/register", json.dumps(body))[0] == 200
        for size in self.sizes:
            for n in range(len(self.agents) - 3, size):
                # An address for each, because a server limits the connections and subscriptions of one.
                a = Agent(
                    self.binary,
                    self.root,
                    f"c{n}",
                    join=lead.gossip,
                    server=False,
                    host=f"127.0.{1 + n // 250}.{1 + n % 250}",
                ).start()
                self.agents.append(a)
                a.ready()
            seconds_until(
                "all agents are in the catalog",
                lambda: len(lead.try_get("/v1/catalog/nodes") or []) >= SERVICES * INSTANCES + 3 + size,
            )
            self.measure(self.agents[:3], self.agents[3:])

    def measure(self, servers, clients):
        # The agents subscribe ten at a time. Until then each query is a call, and those of all agents would overload a
        # small host.
        for count in range(10, len(clients) + 20, 10):
            ask(clients[:count], 5)
        before = cpu_seconds(servers)
        responses = ask(clients, self.seconds)
        used, memory = cpu_seconds(servers) - before, sum(a.read_memory_mib() for a in servers)
        time.sleep(13)  # the subscriptions end
        before = cpu_seconds(servers)
        time.sleep(5)
        print(
            f"{self.name:10} {len(clients):4} agents  idle {(cpu_seconds(servers) - before) / 5:6.1%}  asked {used / self.seconds:6.1%}  {memory:4.0f} MiB  "
            f"{responses / self.seconds:.0f} of {len(clients) * RATE} responses/s  {used / max(responses, 1) * 1e6:.1f} µs each",
            flush=True,
        )


def main():
    p = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("binaries", nargs="+", metavar="NAME=BINARY")
    p.add_argument("--agents", default="10,30,100")
    p.add_argument("--seconds", type=int, default=10)
    a = p.parse_args()
    for binary in a.binaries:
        AgentsBench(*binary.split("=", 1), a.seconds, sorted(map(int, a.agents.split(",")))).run("grow")


if __name__ == "__main__":
    main()
