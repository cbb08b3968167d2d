#!/usr/bin/env python3
"""Measures one server with the cluster of Consul's published scale test: 10,000 nodes, 172,000 instances of 1,000
services, and 10,000 clients that each read a service and wait for its change.

    bench/large_cluster.py --binary PATH [--floor PATH] [--nodes 10000] [--clients 10000]

Prints registrations a second, memory, the time until the last of the 1,000 clients that wait for one service has its
new response of some 100 KB, beside a bare Kestrel that sends the same bytes to as many clients, and the time from kill
-9 to the next response. Needs wrk and as many open files as clients.
"""

import argparse
import http.client
import json
import os
import re
import resource
import select
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time

from run import HERE, Agent, Floor, call, until

SERVICES = 1000
INSTANCES_PER_NODE = 17.2
WATCHERS = 1000
ROUNDS = 5

REGISTER = """
local instances = %d
local threads = 0
function setup(thread) thread:set("id", threads); threads = threads + 1 end
function init() n = id * instances / 2 - 1; limit = (id + 1) * instances / 2 end
function request()
  -- wrk does not send what it gets first.
  if asked then n = n + 1 else asked = true end
  if n >= limit then wrk.thread:stop() end
  local node, service = n %% %d, n %% %d
  return wrk.format("PUT", "/v1/catalog/register", nil, string.format(
    '{"Node":"node-%%d","Address":"10.%%d.%%d.1","SkipNodeUpdate":true,"Service":{"ID":"i%%d","Service":"service-%%d","Port":8080,"Tags":["v1"]},' ..
    '"Check":{"CheckID":"c%%d","Name":"health","ServiceID":"i%%d","Status":"passing"}}',
    node, node / 256, node %% 256, n, service, n, n))
end
"""


def register(agent, nodes):
    """Registers every instance once, and gives how many a second."""
    count = int(nodes * INSTANCES_PER_NODE) // 2 * 2
    with tempfile.NamedTemporaryFile("w", suffix=".lua") as script:
        script.write(REGISTER % (count, nodes, SERVICES))
        script.flush()
        load = subprocess.Popen(
            ["wrk", "-t2", "-c64", "-d600s", "-s", script.name, "http://127.0.0.1:%d" % agent.port],
            stdout=subprocess.PIPE,
            text=True,
        )
        try:
            took = until(
                "all instances are registered",
                lambda: applied_index(agent) >= count and count_instances(agent) >= count,
                limit=590,
            )
        finally:
            # It prints what it counted.
            load.send_signal(signal.SIGINT)
            out = load.communicate()[0]
    if "Non-2xx" in out:
        sys.exit("registrations were rejected:\n" + out)
    return count / took


def applied_index(agent):
    """Asked first: counting the instances takes the server a good part of a second."""
    time.sleep(0.1)
    return int(read_index(agent, "/v1/health/state/critical")[0])


def count_instances(agent):
    usage = json.loads(call(agent.port, "GET", "/v1/operator/usage")[1])
    return usage["Usage"]["dc1"]["ServiceInstances"]


class Clients:
    """Connections that send a request and wait, all in one thread, which reads as fast as the kernel gives."""

    def __init__(self, port, paths):
        self.poll, self.sockets = select.epoll(), {}
        for path in paths:
            client = socket.create_connection(("127.0.0.1", port))
            client.setblocking(False)
            self.sockets[client.fileno()] = (client, path)
            self.poll.register(client, select.EPOLLIN)

    def ask(self, suffix=""):
        for client, path in self.sockets.values():
            client.send(("GET %s%s HTTP/1.1\r\nHost: bench\r\n\r\n" % (path, suffix)).encode())

    def read(self):
        """Reads one response on each connection; gives the time when the last was there."""
        missing, buffer = {}, bytearray(1 << 20)
        left = len(self.sockets)
        while left:
            for fd, _ in self.poll.poll():
                got = self.sockets[fd][0].recv_into(buffer)
                if got == 0:
                    sys.exit("a client was disconnected")
                if fd not in missing:
                    head = bytes(buffer[: min(got, 4096)])
                    end = head.index(b"\r\n\r\n") + 4
                    missing[fd] = int(re.search(rb"Content-Length: (\d+)", head)[1]) + end
                missing[fd] -= got
                left -= missing[fd] == 0
        return time.monotonic()

    def close(self):
        for client, _ in self.sockets.values():
            client.close()


def change(agent, status):
    body = (
        '{"Node":"node-0","SkipNodeUpdate":true,"Check":{"CheckID":"c0","Name":"health","ServiceID":"i0","Status":"%s"}}'
        % status
    )
    response = call(agent.port, "PUT", "/v1/catalog/register", body)
    if response != (200, b"true"):
        sys.exit("the change was rejected: %s %s" % response)


def read_index(agent, path):
    connection = http.client.HTTPConnection("127.0.0.1", agent.port)
    connection.request("GET", path)
    response = connection.getresponse()
    return response.headers["X-Consul-Index"], response.read()


def fan_out(agent, floor):
    """How long until all that wait for a service have its new response, and until they have the same bytes from the
    floor."""
    path = "/v1/health/service/service-0"
    clients, bare = Clients(agent.port, [path] * WATCHERS), Clients(floor.port, ["/wait"] * WATCHERS)
    times, floors = [], []
    try:
        for number in range(ROUNDS):
            index, response = read_index(agent, path)
            clients.ask("?wait=5m&index=" + index)
            time.sleep(1)
            began = time.monotonic()
            change(agent, "warning" if number % 2 == 0 else "passing")
            times.append(clients.read() - began)

            bare.ask()
            time.sleep(1)
            began = time.monotonic()
            call(floor.port, "POST", "/", response)
            floors.append(bare.read() - began)
    finally:
        clients.close()
        bare.close()
    return statistics.median(times), statistics.median(floors), len(response)


def restart(agent):
    agent.kill()
    began = time.monotonic()
    agent.start()
    until("a service is found again", lambda: call(agent.port, "GET", "/v1/health/service/service-0")[0] == 200)
    return time.monotonic() - began


def main():
    args_of = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    args_of.add_argument("--binary", required=True)
    args_of.add_argument("--floor", default=os.path.join(HERE, "../artifacts/bin/Praetor.Floor/release/Praetor.Floor"))
    args_of.add_argument("--nodes", type=int, default=10_000)
    args_of.add_argument("--clients", type=int, default=10_000)
    args = args_of.parse_args()
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))

    limits = {"http_max_conns_per_client": args.clients + 100}
    agent, floor = Agent(os.path.realpath(args.binary), limits=limits).start(), Floor(args.floor).start()
    try:
        agent.ready()
        print("registrations  %8.0f/s" % register(agent, args.nodes), flush=True)
        print("memory         %8.1f MiB with all instances" % agent.read_memory_mib(), flush=True)

        others = args.clients - WATCHERS
        waiting = Clients(
            agent.port, ["/v1/health/service/service-%d" % (1 + i % (SERVICES - 1)) for i in range(others)]
        )
        waiting.ask()
        waiting.read()
        waiting.ask("?wait=10m&index=" + read_index(agent, "/v1/health/service/service-1")[0])
        time.sleep(2)
        print("memory         %8.1f MiB with %d clients that wait" % (agent.read_memory_mib(), others), flush=True)

        ours, bare, size = fan_out(agent, floor)
        print(
            "fan-out        %8.3f s until %d clients have %d KB; floor %.3f s; %.2f times the floor"
            % (ours, WATCHERS, size // 1000, bare, ours / bare),
            flush=True,
        )
        waiting.close()

        times = [restart(agent) for _ in range(ROUNDS)]
        print(
            "restart        %8.2f s from kill -9 to the next response, worst of %d %.2f s; then %.1f MiB"
            % (statistics.median(times), ROUNDS, max(times), agent.read_memory_mib())
        )
    finally:
        agent.close()
        floor.close()


if __name__ == "__main__":
    main()
