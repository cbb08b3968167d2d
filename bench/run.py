#!/usr/bin/env python3
"""Measures a Praetor binary beside its floors, both in turn, round after round, in one run.

    bench/run.py --binary PATH [--floor PATH] [--rounds 3] [--seconds 5] [--only CASE,...]
    bench/run.py --binary PATH --beside PATH [--rounds 3] [--seconds 5]     the hot paths beside those of another build

Cases: kv_put, kv_put3 (the leader of three servers), kv_get3 (a follower), consistent3 (?consistent on a follower,
beside the leader), failover, kv_get (64 connections, 100-byte values, beside the floor of bench/Praetor.Floor), startup (exec to the first
accepted write), idle_rss (8 s after start), restart (kill -9 with 200,000 keys, to the first read), snapshot_p99 (p99 of
PUT with and without a snapshot being written), health (50 instances), dns3 and dns50 (addresses of 3 and 50 instances, beside a UDP
socket that sends the same bytes), through_client (health, DNS and registration at a client agent, beside the same at its server),
journal (writes of keys and checks, beside a server whose journal is off).
Prints medians and the share of the floor; for reads also those of nginx and Knot, if they are
installed. Needs wrk, and dnsperf for DNS.
Everything listens on loopback, is bounded in time and is stopped by its PID.
"""

import argparse
import contextlib
import http.client
import json
import os
import re
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests/support"))
from harness.agents import CONNECTION_ERRORS, AgentProcess
from harness.processes import Process
from harness.waiting import wait_until
from rivals import Knot, Nginx, free_port

HERE = os.path.dirname(os.path.abspath(__file__))
VALUE = "x" * 100
# The msgpack of a KVS entry with a 100-byte value, a short key and the record around it.
ENTRY_BYTES = 260


def call(port, method, path, body=None, timeout=10):
    c = http.client.HTTPConnection("127.0.0.1", port, timeout=timeout)
    try:
        c.request(method, path, body)
        r = c.getresponse()
        return r.status, r.read()
    finally:
        c.close()


def until(what, test, limit=60):
    start = time.monotonic()
    wait_until(test, what, seconds=limit, pause=0.002, retry_on=CONNECTION_ERRORS)
    return time.monotonic() - start


class Agent(AgentProcess):
    def __init__(self, binary, **config):
        self.dir = tempfile.mkdtemp(prefix="praetor-bench-")
        self.port = free_port()
        self.ports = ports = {
            "http": self.port,
            "dns": free_port(),
            "server": free_port(),
            "serf_lan": free_port(),
            "serf_wan": free_port(),
            "grpc": -1,
            "grpc_tls": -1,
        }
        base = {
            "server": True,
            "bootstrap_expect": 1,
            "node_name": "bench",
            "data_dir": self.dir + "/data",
            "bind_addr": "127.0.0.1",
            "client_addr": "127.0.0.1",
            "log_level": "ERROR",
            "disable_update_check": True,
            "performance": {"raft_multiplier": 1},
            "limits": {"http_max_conns_per_client": 10000},
            "ports": ports,
        }
        base.update(config)
        with open(self.dir + "/agent.json", "w") as f:
            json.dump(base, f)
        flags = ["-config-file", self.dir + "/agent.json"]
        super().__init__(base["node_name"], flags, http_port=self.port, binary=binary, log=self.dir + "/log")

    def start(self, wait=False):
        return super().start(wait)

    def ready(self):
        def accepts_write():
            self.assert_running()
            return call(self.port, "PUT", "/v1/kv/ready", "1")[1] == b"true"

        return until(f"{self.name} accepts a write", accepts_write)

    def kill(self):
        """The harness polls for the exit. This method does not, because the time of a failover includes it."""
        if self.is_running():
            self.popen.kill()
            self.popen.wait()

    def close(self):
        self.kill()
        shutil.rmtree(self.dir, ignore_errors=True)


class Floor(Process):
    def __init__(self, binary, mode="single"):
        self.dir = tempfile.mkdtemp(prefix="praetor-floor-")
        self.port = free_port()
        super().__init__("floor", [binary, str(self.port), self.dir, str(ENTRY_BYTES), mode], log=os.devnull)

    def close(self):
        self.kill()
        shutil.rmtree(self.dir, ignore_errors=True)


PUT_LUA = """
local n = 0
local id = 0
function setup(thread) thread:set("id", id); id = id + 1 end
function request()
  n = n + 1
  return wrk.format("PUT", "/v1/kv/bench/" .. id .. "/" .. (n %% %d), nil, "%s")
end
"""


def wrk(port, seconds, path="/", lua=None, conns=64, scheme="http", token=None):
    command = ["wrk", "-t2", "-c%d" % conns, "-d%ds" % seconds, "--latency", f"{scheme}://127.0.0.1:{port}{path}"]
    if token:
        command[1:1] = ["-H", "X-Consul-Token: " + token]
    with tempfile.NamedTemporaryFile("w", suffix=".lua") as script:
        if lua:
            script.write(lua)
            script.flush()
            command[1:1] = ["-s", script.name]
        out = subprocess.run(command, capture_output=True, text=True, timeout=seconds + 60).stdout
    if "Non-2xx" in out:
        sys.exit("wrong responses under load:\n" + out)
    rate = float(re.search(r"Requests/sec:\s+([\d.]+)", out)[1])
    p99 = re.search(r"99%\s+([\d.]+)(us|ms|s)", out)
    return rate, float(p99[1]) * {"us": 1e-3, "ms": 1, "s": 1e3}[p99[2]]


def throughput(args, name, prepare, **load):
    agent, floor = Agent(args.binary).start(), Floor(args.floor).start()
    try:
        agent.ready()
        measure(args, name, agent, floor, prepare, **load)
    finally:
        agent.close()
        floor.close()


def measure(args, name, agent, floor, prepare, **load):
    until("the floor responds", lambda: call(floor.port, "GET", "/")[0] == 200)
    prepare(agent)
    sides = {"": agent, "floor": floor}
    nginx = None
    if "lua" not in load:
        response = call(agent.port, "GET", load["path"])[1]
        call(floor.port, "POST", "/", response)
        nginx = Nginx(response)
        if nginx.is_installed:
            sides["nginx"] = nginx.start()
    try:
        alternate(args, name, sides, lambda side, seconds: wrk(side.port, seconds, **load))
    finally:
        if nginx:
            nginx.close()


def ticks():
    """The time of all cores by what they did. Steal is what the host gave to other virtual machines: figures with much of it mean little."""
    with open("/proc/stat") as stat:
        return dict(
            zip(
                ("user", "nice", "system", "idle", "iowait", "irq", "softirq", "steal"),
                map(int, stat.readline().split()[1:]),
            )
        )


def share_since(before, *kinds):
    """In percent."""
    passed = {kind: now - before[kind] for kind, now in ticks().items()}
    return 100 * sum(passed[kind] for kind in kinds) / sum(passed.values())


def alternate(args, name, sides, load, latency="p99"):
    """Loads one side after the other, round after round, and prints the medians. The first side is compared with the second."""
    for side in sides.values():
        load(side, 2)  # warm
    results = {title: [] for title in sides}
    before = ticks()
    for _ in range(args.rounds):
        for title, side in sides.items():
            results[title].append(load(side, args.seconds))
    rates = {title: statistics.median(rate for rate, _ in rounds) for title, rounds in results.items()}
    tails = {title: statistics.median(tail for _, tail in rounds) for title, rounds in results.items()}
    text = ["%-15s %8.0f/s  %s %6.2f ms" % (name, rates[""], latency, tails[""])]
    text += ["%s %8.0f/s  %s %6.2f ms" % (title, rates[title], latency, tails[title]) for title in sides if title]
    second = list(sides)[1]
    steal = share_since(before, "steal")
    print("   ".join(text) + "   %5.1f %% of the %s   steal %.0f %%" % (100 * rates[""] / rates[second], second, steal))


def report(name, value, meaning):
    print("%-15s %11s   (%s)" % (name, value, meaning))


def kv_put(args):
    throughput(args, "kv_put", lambda agent: None, path="/", lua=PUT_LUA % (10000, VALUE))


@contextlib.contextmanager
def three_servers(binary, **config):
    """A cluster that has taken a write: its leader, then the followers."""
    first = Agent(binary, node_name="s1", bootstrap_expect=3, **config)
    join = ["127.0.0.1:%d" % first.ports["serf_lan"]]
    servers = [first] + [
        Agent(binary, node_name=n, bootstrap_expect=3, retry_join=join, retry_interval="1s", **config)
        for n in ("s2", "s3")
    ]
    try:
        for server in servers:
            server.start()
        for server in servers:
            server.ready()
        address = json.loads(call(first.port, "GET", "/v1/status/leader")[1])
        yield sorted(servers, key=lambda server: not address.endswith(":%d" % server.ports["server"]))
    finally:
        for server in servers:
            server.close()


def kv_put3(args):
    """As kv_put, on the leader of three servers; the floor syncs on two of three before it responds."""
    with three_servers(args.binary) as servers, contextlib.closing(Floor(args.floor, "replicated").start()) as floor:
        measure(args, "kv_put3", servers[0], floor, lambda agent: None, path="/", lua=PUT_LUA % (10000, VALUE))


def kv_get3(args):
    """A stale read on a follower."""
    with three_servers(args.binary) as servers, contextlib.closing(Floor(args.floor).start()) as floor:
        measure(args, "kv_get3", servers[1], floor, lambda agent: None, path="/v1/kv/ready?stale")


def consistent3(args):
    """A consistent read on a follower, beside the same on the leader, which needs no call."""
    with three_servers(args.binary) as servers:
        sides = {"": servers[1], "leader": servers[0]}
        alternate(args, "consistent3", sides, lambda side, seconds: wrk(side.port, seconds, "/v1/kv/ready?consistent"))


def failover(args):
    times = []
    for _ in range(args.rounds):
        with three_servers(args.binary, performance={}) as (leader, follower, _):
            start = time.monotonic()
            leader.kill()
            follower.ready()
            times.append(time.monotonic() - start)
    report(
        "failover",
        "%.3f s" % statistics.median(times),
        "kill -9 of the leader to the next accepted write; %d times, worst %.3f s" % (len(times), max(times)),
    )


def kv_get(args):
    throughput(
        args, "kv_get", lambda agent: call(agent.port, "PUT", "/v1/kv/bench/key", VALUE), path="/v1/kv/bench/key"
    )


def fill_service(agent, instances):
    for i in range(instances):
        body = {
            "Node": "n%d" % i,
            "Address": "10.0.0.%d" % i,
            "Service": {"Service": "web", "Port": 80},
            "Check": {"CheckID": "c", "Status": "passing"},
        }
        call(agent.port, "PUT", "/v1/catalog/register", json.dumps(body))


def health(args):
    throughput(args, "health (50)", lambda agent: fill_service(agent, 50), path="/v1/health/service/web?passing")


def dns(args, instances):
    agent, floor = Agent(args.binary).start(), Floor(args.floor).start()
    knot = Knot("web", ["10.0.0.%d" % i for i in range(instances)])
    try:
        agent.ready()
        fill_service(agent, instances)
        until("the floor responds", lambda: call(floor.port, "GET", "/")[0] == 200)
        call(floor.port, "POST", "/", ask(agent.ports["dns"]))
        sides = {"": agent.ports["dns"], "floor": floor.port}
        if knot.is_installed:
            sides["knot"] = knot.start().port
        alternate(args, "dns%d" % instances, sides, dnsperf, latency="mean")
    finally:
        for side in (agent, floor, knot):
            side.close()


# web.service.consul, A, with EDNS and room for 4,096 bytes.
DNS_QUERY = (
    b"\x12\x34\x01\x00\x00\x01\x00\x00\x00\x00\x00\x01\x03web\x07service\x06consul\x00\x00\x01\x00\x01"
    b"\x00\x00\x29\x10\x00\x00\x00\x00\x00\x00\x00"
)


def ask(port):
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.settimeout(5)
        client.sendto(DNS_QUERY, ("127.0.0.1", port))
        return client.recv(65535)


def dnsperf(port, seconds):
    command = [
        "dnsperf",
        "-s",
        "127.0.0.1",
        "-p",
        str(port),
        "-e",
        "-c",
        "8",
        "-T",
        "1",
        "-q",
        "200",
        "-l",
        str(seconds),
    ]
    with tempfile.NamedTemporaryFile("w") as questions:
        questions.write("web.service.consul A\n")
        questions.flush()
        out = subprocess.run(
            [*command, "-d", questions.name], capture_output=True, text=True, timeout=seconds + 60
        ).stdout
    if not re.search(r"NOERROR \d+ \(100.00%\)", out):
        sys.exit("wrong responses under load:\n" + out)
    rate = float(re.search(r"Queries per second:\s+([\d.]+)", out)[1])
    return rate, 1000 * float(re.search(r"Average Latency \(s\):\s+([\d.]+)", out)[1])


def dns3(args):
    dns(args, 3)


def dns50(args):
    dns(args, 50)


REGISTER_LUA = """
local n = 0
function request()
  n = n + 1
  return wrk.format("PUT", "/v1/agent/service/register", nil, string.format('{"Name":"api","ID":"api-%d","Port":%d}', n % 100, math.random(65000)))
end
"""


def through_client(args):
    server = Agent(args.binary).start()
    join = ["127.0.0.1:%d" % server.ports["serf_lan"]]
    client = Agent(args.binary, server=False, bootstrap_expect=0, node_name="client", retry_join=join)
    try:
        server.ready()
        client.start().ready()
        fill_service(server, 50)
        sides = {"": client, "server": server}
        for name, query in (("client health", "passing"), ("client cached", "passing&cached")):
            alternate(
                args, name, sides, lambda side, seconds: wrk(side.port, seconds, "/v1/health/service/web?" + query)
            )
        alternate(
            args, "client dns50", sides, lambda side, seconds: dnsperf(side.ports["dns"], seconds), latency="mean"
        )
        alternate(args, "client register", sides, lambda side, seconds: wrk(side.port, seconds, lua=REGISTER_LUA))
    finally:
        client.close()
        server.close()


# Each request changes something: a write of what is already stored makes no event.
CHANGE_LUA = """
local n = 0
local threads = 0
function setup(thread) thread:set("id", threads); threads = threads + 1 end
function request()
  n = n + 1
  return wrk.format("PUT", %s, nil, %s)
end
"""


def journal(args):
    """The journal's costliest setting: all values are kept, and with access control each write names its author."""
    check = """'{"Node":"n%d-%d","Address":"10.0.0.1","Service":{"Service":"api"},"Check":{"CheckID":"up","ServiceID":"api","Status":"%s"}}'"""
    loads = {
        "journal kv": ('"/v1/kv/bench/" .. id .. "/" .. n % 10000', 'string.format("%099d", n + os.time())'),
        "journal check": (
            '"/v1/catalog/register"',
            'string.format(%s, id, n %% 999, n %% 2 == 0 and "passing" or "critical")' % check,
        ),
    }
    acl = {"enabled": True, "default_policy": "deny", "tokens": {"initial_management": "root", "default": "root"}}
    with (
        contextlib.closing(Agent(args.binary, acl=acl, journal={"keep_values": [""]}).start()) as agent,
        contextlib.closing(Agent(args.binary, acl=acl, journal={"max_size_mb": 0}).start()) as without,
    ):
        agent.ready()
        without.ready()
        for name, request in loads.items():
            alternate(
                args,
                name,
                {"": agent, "server without": without},
                lambda side, seconds: wrk(side.port, seconds, lua=CHANGE_LUA % request),
            )


def beside(args):
    """The hot paths of two builds in turn. The host's speed changes by more from minute to minute than most changes of
    the code do."""
    loads = {
        "kv_get": {"path": "/v1/kv/ready"},
        "kv_put": {"lua": PUT_LUA % (10000, VALUE)},
        "health (50)": {"path": "/v1/health/service/web?passing"},
    }
    with (
        contextlib.closing(Agent(args.binary).start()) as agent,
        contextlib.closing(Agent(args.beside).start()) as other,
    ):
        sides = {"": agent, "other": other}
        for instances in (3, 50):
            for side in sides.values():
                side.ready()
                fill_service(side, instances)
            alternate(
                args,
                "dns%d" % instances,
                sides,
                lambda side, seconds: dnsperf(side.ports["dns"], seconds),
                latency="mean",
            )
        for name, load in loads.items():
            alternate(args, name, sides, lambda side, seconds: wrk(side.port, seconds, **load))
    with three_servers(args.binary) as group, three_servers(args.beside) as other:
        alternate(
            args,
            "kv_put3",
            {"": group[0], "other": other[0]},
            lambda side, seconds: wrk(side.port, seconds, **loads["kv_put"]),
        )


def startup(args):
    times = []
    for _ in range(args.rounds * 3):
        agent = Agent(args.binary)
        try:
            start = time.monotonic()
            agent.start()
            agent.ready()
            times.append(time.monotonic() - start)
        finally:
            agent.close()
    report(
        "startup",
        "%.3f s" % statistics.median(times),
        "exec to the first accepted write; %d starts, worst %.3f s" % (len(times), max(times)),
    )


def idle_rss(args):
    agent = Agent(args.binary).start()
    try:
        agent.ready()
        time.sleep(8)
        report("idle_rss", "%.1f MiB" % agent.read_memory_mib(), "resident memory of a server, 8 s after its start")
    finally:
        agent.close()


def restart(args):
    agent = Agent(args.binary).start()
    try:
        agent.ready()
        for first in range(0, 200_000, 64):
            ops = [
                {
                    "KV": {
                        "Verb": "set",
                        "Key": "fill/%06d" % k,
                        "Value": "eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4",
                    }
                }
                for k in range(first, min(first + 64, 200_000))
            ]
            status, text = call(agent.port, "PUT", "/v1/txn", json.dumps(ops))
            if status != 200:
                sys.exit("filling: %d %s" % (status, text[:200]))
        agent.kill()
        start = time.monotonic()
        agent.start()
        until("a key is read again", lambda: call(agent.port, "GET", "/v1/kv/fill/199999?raw")[0] == 200)
        report(
            "restart",
            "%.3f s" % (time.monotonic() - start),
            "kill -9 with 200,000 keys, exec to the first read; then %.1f MiB" % agent.read_memory_mib(),
        )
    finally:
        agent.close()


def snapshot_p99(args):
    def filled(**raft):
        agent = Agent(args.binary, **raft).start()
        agent.ready()
        for first in range(0, 200_000, 64):
            ops = [
                {
                    "KV": {
                        "Verb": "set",
                        "Key": "fill/%06d" % k,
                        "Value": "eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4",
                    }
                }
                for k in range(first, min(first + 64, 200_000))
            ]
            call(agent.port, "PUT", "/v1/txn", json.dumps(ops))
        return agent

    # Alternately, so that the disk's other work hits both. A snapshot of 200,000 keys is due every second in one.
    quiet = filled(raft_snapshot_threshold=100_000_000)
    busy = filled(raft_snapshot_threshold=1000, raft_snapshot_interval="1s")
    try:
        p99 = {quiet: [], busy: []}
        for _ in range(args.rounds * 2):
            for agent in (quiet, busy):
                p99[agent].append(wrk(agent.port, args.seconds, lua=PUT_LUA % (10000, VALUE))[1])
        with_, without = statistics.median(p99[busy]), statistics.median(p99[quiet])
        report(
            "snapshot_p99",
            "%.2f ms" % with_,
            "p99 write latency with a snapshot every second, compared with %.2f ms without snapshots (ratio %.1f). Rounds with snapshots, in ms: %s. Rounds without: %s"
            % (
                without,
                with_ / without,
                " ".join("%.1f" % p for p in p99[busy]),
                " ".join("%.1f" % p for p in p99[quiet]),
            ),
        )
    finally:
        quiet.close()
        busy.close()


CASES = {
    f.__name__: f
    for f in (
        startup,
        idle_rss,
        kv_get,
        kv_put,
        kv_put3,
        kv_get3,
        consistent3,
        failover,
        health,
        dns3,
        dns50,
        through_client,
        journal,
        restart,
        snapshot_p99,
    )
}


def main():
    args_of = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    args_of.add_argument("--binary", required=True)
    args_of.add_argument("--floor", default=os.path.join(HERE, "../artifacts/bin/Praetor.Floor/release/Praetor.Floor"))
    args_of.add_argument("--rounds", type=int, default=3)
    args_of.add_argument("--seconds", type=int, default=5)
    args_of.add_argument("--only", default=",".join(CASES))
    args_of.add_argument("--beside")
    args = args_of.parse_args()
    args.binary = os.path.realpath(args.binary)
    if args.beside:
        return beside(args)
    for case in args.only.split(","):
        CASES[case](args)
        sys.stdout.flush()


if __name__ == "__main__":
    main()
