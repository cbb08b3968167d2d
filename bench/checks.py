#!/usr/bin/env python3
"""What ten thousand checks cost one agent: threads, memory, CPU time, and how evenly their probes are spread.

    bench/checks.py --binary PATH [--checks 10000] [--seconds 30] [--net N]

A client agent on 127.N.0.2 has the checks in its configuration, a third of each kind: http and tcp every ten seconds, and ttl,
reported every ten seconds; ten to each service. Its server is on 127.N.0.1. This process responds to the
probes and sends the reports.
"""

import argparse
import asyncio
import collections
import http.client
import json
import os
import shutil
import sys
import tempfile
import threading
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests/support"))
from harness.agents import AgentProcess
from harness.waiting import wait_until

INTERVAL = 10
PER_SERVICE = 10
BODY = b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok"


class Targets(threading.Thread):
    """Responds to HTTP requests and takes TCP connections, and counts both by second."""

    def __init__(self, host):
        super().__init__(daemon=True)
        self.host, self.ports, self.seen = host, {}, collections.defaultdict(collections.Counter)
        self.ready = threading.Event()

    def run(self):
        asyncio.run(self.serve())

    async def serve(self):
        for kind in ("http", "tcp"):
            server = await asyncio.start_server(
                lambda r, w, kind=kind: self.respond(kind, r, w), self.host, 0, backlog=4096
            )
            self.ports[kind] = server.sockets[0].getsockname()[1]
        self.ready.set()
        await asyncio.Event().wait()

    async def respond(self, kind, reader, writer):
        self.seen[kind][int(time.monotonic())] += 1
        try:
            if kind == "http":
                await reader.readuntil(b"\r\n\r\n")
                writer.write(BODY)
            else:
                await reader.read(1)
            writer.close()
        except (OSError, asyncio.IncompleteReadError):
            pass


def put(connection, path, body=None):
    connection.request("PUT", path, json.dumps(body) if body is not None else None)
    response = connection.getresponse()
    text = response.read()
    assert response.status == 200, (path, response.status, text)


def in_parallel(host, paths, workers=16):
    """Sends PUT requests over some connections, each an iterator's next."""
    lock, todo = threading.Lock(), iter(paths)

    def work():
        connection = http.client.HTTPConnection(host, 8500, timeout=60)
        while True:
            with lock:
                item = next(todo, None)
            if item is None:
                return
            put(connection, *item)

    threads = [threading.Thread(target=work) for _ in range(workers)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()


def sample(pid):
    times = open("/proc/%d/stat" % pid).read().rsplit(")", 1)[1].split()[11:13]
    status = dict(line.split(":", 1) for line in open("/proc/%d/status" % pid).read().splitlines())
    return (
        sum(map(int, times)) / os.sysconf("SC_CLK_TCK"),
        int(status["Threads"]),
        int(status["VmRSS"].split()[0]) / 1024,
    )


def definitions(count, targets):
    kinds = {
        "ttl": {"ttl": "60s", "status": "passing"},
        "tcp": {"tcp": "%s:%d" % (targets.host, targets.ports["tcp"]), "interval": "%ds" % INTERVAL},
        "http": {"http": "http://%s:%d/" % (targets.host, targets.ports["http"]), "interval": "%ds" % INTERVAL},
    }
    checks = []
    for i in range(count):
        kind = ("ttl", "tcp", "http")[i % 3]
        checks.append(
            {"id": "%s-%d" % (kind, i), "name": kind, "service_id": "s%d" % (i // PER_SERVICE), **kinds[kind]}
        )
    return {"services": [{"name": "s%d" % i} for i in range(count // PER_SERVICE + 1)], "checks": checks}


def main():
    args_of = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    args_of.add_argument("--binary", required=True)
    args_of.add_argument("--checks", type=int, default=10_000)
    args_of.add_argument("--seconds", type=int, default=30)
    args_of.add_argument("--net", type=int, default=64)
    args = args_of.parse_args()
    server, client = "127.%d.0.1" % args.net, "127.%d.0.2" % args.net
    binary, directory = os.path.abspath(args.binary), tempfile.mkdtemp(prefix="praetor-checks-")
    targets = Targets("127.%d.0.3" % args.net)
    targets.start()
    targets.ready.wait()
    with open(os.path.join(directory, "checks.json"), "w") as file:
        json.dump(definitions(args.checks, targets), file)
    agents = []
    try:
        begun = time.monotonic()
        for name, host, more in (
            ("s1", server, ["-server", "-bootstrap"]),
            ("c1", client, ["-retry-join", server, "-config-file", file.name]),
        ):
            flags = ["-node", name, "-bind", host, "-client", host, "-data-dir", os.path.join(directory, name), *more]
            agent = AgentProcess(name, flags, address=host, binary=binary, log=os.path.join(directory, name + ".log"))
            agents.append(agent.start(wait=False))
        wait_until(
            lambda: len(agents[0].try_get("/v1/health/node/c1") or []) > args.checks,  # With serfHealth.
            "the catalog has all checks",
            seconds=600,
            pause=0.5,
            show=lambda: agents[1].read_log()[-3000:],
        )

        print(
            "%d checks are in the catalog %.1f s after the start" % (args.checks, time.monotonic() - begun), flush=True
        )

        stopping = threading.Event()

        def report():
            ids = [i for i in range(args.checks) if i % 3 == 0]
            while not stopping.is_set():
                started = time.monotonic()
                for at in range(0, len(ids), len(ids) // INTERVAL):
                    in_parallel(
                        client,
                        (
                            ("/v1/agent/check/update/ttl-%d" % i, {"Status": "passing", "Output": "at %d" % started})
                            for i in ids[at : at + len(ids) // INTERVAL]
                        ),
                        workers=2,
                    )
                    pause = started + at / len(ids) * INTERVAL - time.monotonic()
                    stopping.wait(max(pause, 0))

        reports = threading.Thread(target=report)
        reports.start()
        time.sleep(2 * INTERVAL)
        targets.seen.clear()
        from_cpu, most, since = [sample(agent.pid)[0] for agent in agents], 0, time.monotonic()
        while time.monotonic() < since + args.seconds:
            most = max(most, sample(agents[1].pid)[1])
            time.sleep(0.2)
        for name, agent, before in zip(("server", "client"), agents, from_cpu):
            cpu, _, memory = sample(agent.pid)
            print("%s: %.1f %% of a core, %.0f MiB resident" % (name, 100 * (cpu - before) / args.seconds, memory))
        print("client: at most %d threads" % most)
        for kind, seconds in sorted(targets.seen.items()):
            inner = [seconds[at] for at in range(int(since) + 1, int(since) + args.seconds)]
            print(
                "%s: %d to %d probes in a second, %.0f on average"
                % (kind, min(inner), max(inner), sum(inner) / len(inner))
            )
        states = collections.Counter(
            (check["Name"], check["Status"]) for check in agents[1].get("/v1/agent/checks").json.values()
        )
        print("states: %s" % ", ".join("%d %s %s" % (count, *state) for state, count in sorted(states.items())))
        stopping.set()
        reports.join()
    finally:
        for agent in agents:
            agent.kill()
        shutil.rmtree(directory)


if __name__ == "__main__":
    main()
