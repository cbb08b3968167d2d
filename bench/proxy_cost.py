#!/usr/bin/python3
"""proxy_cost.py AGENT [--envoy PATH] [--ours BINARY] [--quick] [--profile]: pairs of sidecars beside pairs of haproxy
with the same mutual TLS. About 4 minutes on a quiet host.

Own network namespace. Client (this process) -> outbound proxy -> mTLS -> inbound proxy -> backend (haproxy, 1 KiB
responses). AGENT is the binary that configures the sidecars.
One thread a proxy, the same P-256 leaves. Figures of CPU and memory are for ONE proxy (half the pair); latency is what the PAIR adds.
--envoy adds a pair of that Envoy, --ours a pair of `BINARY connect proxy`. Repeat --ours to compare builds. --quick only shows that the script works.
--profile adds, for one more round at 1,000 requests a second, where the time goes; it needs perf.
The script needs haproxy and python3-h2.
"""

import argparse
import contextlib
import os
import resource
import selectors
import signal
import socket
import statistics
import subprocess
import sys
import time
from pathlib import Path

sys.path.extend(str(Path(__file__).resolve().parents[1] / "tests" / it) for it in ("support", "end-to-end"))
from harness.files import write_file
from harness.sandbox import enter_sandbox
from traffic.mesh import Mesh
from traffic.wire import Target

p = argparse.ArgumentParser()
p.add_argument("--quick", action="store_true")
p.add_argument("--profile", action="store_true")
p.add_argument("--ours", action="append", default=[])
p.add_argument("--envoy")
p.add_argument("agent")
a = p.parse_args()
CONSUL, ENVOY = a.agent, a.envoy
ROUNDS, PACED, FULL, NEW, IDLE = (1, 0.5, 0.3, 10, 30) if a.quick else (3, 6, 3, 200, 1000)
resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
# The proxies use OpenSSL's defaults, because a host may prefer a slower key exchange.
os.environ["OPENSSL_CONF"] = os.devnull
REQ = b"GET /x HTTP/1.1\r\nhost: api\r\n\r\n"


def cpu(ps):  # seconds, mean of the processes, from the scheduler's nanoseconds
    return (
        sum(
            int(open(f"/proc/{p.pid}/task/{k}/schedstat").read().split()[0])
            for p in ps
            for k in os.listdir(f"/proc/{p.pid}/task")
        )
        / 1e9
        / max(1, len(ps))
    )


def mem(ps):  # MiB: resident, of it anonymous
    def get(p, k):
        return next(int(line.split()[1]) for line in open(f"/proc/{p.pid}/status") if line.startswith(k))

    return [sum(get(p, k) for p in ps) / 1024 / len(ps) for k in ("VmRSS", "RssAnon")]


def dial(address):
    s = socket.create_connection(address, 20)
    s.setsockopt(6, socket.TCP_NODELAY, 1)
    return s


def respond(s):
    d = b""
    while not d.endswith(b"END"):
        part = s.recv(65536)
        assert part, "closed"
        d += part
        assert d.startswith(b"HTTP/1.1 200"[: len(d)]), d[:200]


def once(s):
    s.sendall(REQ)
    respond(s)
    return s


def paced(address, ps):
    socks, times = [once(dial(address)) for _ in range(8)], []
    c, start = cpu(ps), time.perf_counter()
    for i in range(int(PACED * 1000)):
        if time.perf_counter() > start + 1.3 * PACED:
            break  # one request is open at a time, so a slow pair reaches less
        time.sleep(max(0, start + i / 1000 - time.perf_counter()))
        t0 = time.perf_counter()
        once(socks[i % 8])
        times.append(time.perf_counter() - t0)
    c, wall = cpu(ps) - c, time.perf_counter() - start
    [s.close() for s in socks]
    times.sort()
    return {
        "cpu": c / len(times) * 1e6,
        "rps": len(times) / wall,
        **{k: times[int(len(times) * q)] * 1e3 for k, q in (("p50", 0.5), ("p90", 0.9), ("p99", 0.99))},
    }


def full(address, ps):
    socks, sel, n = [once(dial(address)) for _ in range(32)], selectors.DefaultSelector(), 0
    for _ in range(20):  # fills the pools, so that no handshake is counted
        [s.sendall(REQ) for s in socks]
        [respond(s) for s in socks]
    c, end = cpu(ps), time.perf_counter() + FULL
    for s in socks:
        sel.register(s, selectors.EVENT_READ)
        s.sendall(REQ)
    while time.perf_counter() < end:
        for key, _ in sel.select(1):
            respond(key.fileobj)
            n += 1
            key.fileobj.sendall(REQ)
    for s in socks:
        respond(s)
        s.close()
    return {"full": (cpu(ps) - c) / (n + 32) * 1e6}


def new(address, ps):
    c = cpu(ps)
    for _ in range(NEW):
        once(dial(address)).close()
    return {"new": (cpu(ps) - c) / NEW * 1e3}


def profile(address, ps):
    """Microseconds a request by program or library, and how often a thread sleeps for one."""

    def sleeps():
        return sum(
            int(line.split()[1])
            for p in ps
            for k in os.listdir(f"/proc/{p.pid}/task")
            for line in open(f"/proc/{p.pid}/task/{k}/status")
            if line.startswith("voluntary")
        )

    data, before = os.path.join(directory, "perf.data"), sleeps()
    perf = subprocess.Popen(
        ["perf", "record", "-q", "-e", "cpu-clock", "-F", "2000", "-o", data, "-p", ",".join(str(p.pid) for p in ps)]
    )
    time.sleep(1)
    took = paced(address, ps)
    perf.send_signal(signal.SIGINT), perf.wait()
    rows = [
        line.split()
        for line in subprocess.check_output(
            ["perf", "report", "-i", data, "--stdio", "-q", "--sort", "dso", "--percent-limit", "1"], text=True
        ).splitlines()
        if line.strip()
    ]
    return (
        ", ".join(f"{r[1]} {float(r[0][:-1]) / 100 * took['cpu']:.0f} µs" for r in rows)
        + f"; {(sleeps() - before) / len(ps) / (took['rps'] * PACED):.1f} sleeps"
    )


with enter_sandbox() as directory, contextlib.chdir(directory), Mesh(CONSUL, wait_seconds=60) as mesh:

    def haproxy(name, mode, text):
        return mesh.start_process(
            name,
            [
                "haproxy",
                "-db",
                "-f",
                write_file(
                    name + ".cfg",
                    f"global\n nbthread 1\n maxconn 4000\ndefaults\n mode {mode}\n timeout connect 5s\n timeout client 300s\n timeout server 300s\nlisten l\n{text}\n",
                ),
            ],
        )

    haproxy(
        "backend",
        "http",
        f" bind 127.0.0.1:7000\n http-request return status 200 content-type text/plain string {'x' * 1021}END",
    )
    pairs = {"direct": (("127.0.0.1", 7000), [])}
    agent = mesh.start_agent()
    roots = agent.save_roots()
    pem = {
        n: write_file(n + ".both", "\n".join(Path(it).read_text() for it in agent.save_leaf(n))) for n in ("api", "web")
    }
    for i, mode in enumerate(("tcp", "http")):
        reuse = "\n http-reuse always" * (mode == "http")
        pairs[f"haproxy {mode}"] = (
            ("127.0.0.1", 7010 + i),
            [
                haproxy(
                    f"out-{mode}",
                    mode,
                    f" bind 127.0.0.1:{7010 + i}{reuse}\n server s 127.0.0.1:{7020 + i} ssl crt {pem['web']} ca-file {roots} verify required no-ssl-reuse",
                ),
                haproxy(
                    f"in-{mode}",
                    mode,
                    f" bind 127.0.0.1:{7020 + i} ssl crt {pem['api']} ca-file {roots} verify required{reuse}\n server s 127.0.0.1:7000",
                ),
            ],
        )
        ours = [(f"ours{n or ''}", binary, None) for n, binary in enumerate(a.ours)]
        for kind, binary, envoy in [("envoy", CONSUL, ENVOY)] * bool(ENVOY) + ours:
            mesh.binary, mesh.envoy, name = binary, envoy, f"api-{kind}-{mode}"
            agent.write_config("service-defaults", name, Protocol=mode)
            agent.set_intentions(name, {"*": "deny", f"web-{kind}-{mode}": "allow"})
            api = agent.add_service(name, proxy={"LocalServicePort": 7000})
            web = agent.add_service(f"web-{kind}-{mode}", [name])
            pairs[f"{kind} {mode}"] = (web.get_upstream(name).address, [api.process, web.process])
    for name, (address, ps) in pairs.items():
        mesh.wait_for_value(lambda: Target(address).get().status, 200, f"the pair {name} responds")
    # The built-in proxy returns the memory of its start after about 20 seconds.
    time.sleep(0 if a.quick else 25)
    print("load average before:", os.getloadavg())
    idle, rows = {n: mem(ps) for n, (_, ps) in pairs.items() if ps}, {n: [] for n in pairs}
    for _ in range(ROUNDS):
        for name, (address, ps) in pairs.items():
            rows[name].append({**paced(address, ps), **full(address, ps), **new(address, ps)})

    def m(n, k):
        return statistics.median(r[k] for r in rows[n])

    print(
        f"direct: p50 {m('direct', 'p50'):.3f} p90 {m('direct', 'p90'):.3f} p99 {m('direct', 'p99'):.3f} ms; medians of {ROUNDS} alternating rounds"
    )
    for name, (address, ps) in pairs.items():
        if ps and a.profile:
            print(f"{name}: {profile(address, ps)}")
    print(
        f"| pair | µs a request at 1,000 rps (reached) | µs, 32 connections | ms a new client connection | added p50 / p90 / p99, ms | MiB idle (anonymous) | after load | with {IDLE} idle client connections |\n"
        + "| --- " * 8
        + "|"
    )
    for name, (address, ps) in pairs.items():
        if ps:
            after = mem(ps)
            socks = [once(dial(address)) for _ in range(IDLE)]
            held = mem(ps)
            [s.close() for s in socks]
            added = " / ".join(f"{m(name, k) - m('direct', k):.2f}" for k in ("p50", "p90", "p99"))
            print(
                f"| {name} | {m(name, 'cpu'):.0f} ({m(name, 'rps'):.0f}) | {m(name, 'full'):.0f} | {m(name, 'new'):.2f} | {added} | "
                + " | ".join("%.1f (%.1f)" % tuple(x) for x in (idle[name], after, held))
                + " |"
            )
    print(
        "In http mode a new or idle client connection uses pooled mTLS connections. haproxy checks the chain, not the SPIFFE ID, and resumes no TLS session; Envoy may (its default), and has BoringSSL, not OpenSSL 3.0. Load average after:",
        os.getloadavg(),
    )
