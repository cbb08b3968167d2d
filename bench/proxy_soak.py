#!/usr/bin/python3
"""proxy_soak.py BINARY PLOT.svg [MINUTES]: two sidecars under steady traffic for an hour, in a network namespace of their own.

Instances come and go, the root is rotated ten times, and the leader of three servers and the proxies' client agent are each killed five times. Prints the outcomes of all requests and
connections, and plots the memory and the descriptors of both proxies. The exit code is 1 if anything failed.
"""

import argparse
import collections
import contextlib
import io
import itertools
import os
import shutil
import sys
import tempfile
import time

sys.dont_write_bytecode = True
if "INSIDE" not in os.environ:
    os.execvpe("unshare", ["unshare", "-n", sys.executable, *sys.argv], dict(os.environ, INSIDE="1"))
sys.path.insert(
    0, os.path.join(os.path.dirname(os.path.dirname(os.path.realpath(__file__))), "tests", "end-to-end", "traffic")
)
import traffic

binary, plot, minutes = os.path.abspath(sys.argv[1]), os.path.abspath(sys.argv[2]), float((sys.argv[3:] or [60])[0])
t = traffic.Run(
    argparse.Namespace(binary=binary, agent=binary, envoy=None, xds=True, wait=120), tempfile.mkdtemp(prefix="soak-")
)
outcomes, samples, going = collections.Counter(), collections.defaultdict(list), True


def requests(port):
    """Fifty on each connection."""
    while going:
        with port.connect() as sock:
            for _ in range(50):
                reply = traffic.exchange(sock, traffic.request_bytes("/", {}, "POST", b"x" * 1000))
                outcomes[
                    "requests"
                    if reply.status == 200 and len(reply.body) == 1000
                    else f"FAILED request {reply.status} {reply.body[:120]}"
                ] += 1
                time.sleep(0.02)


def connections(port):
    while going:
        sock = port.echoing()
        outcomes["connections" if sock and not sock.close() else "FAILED connection"] += 1
        time.sleep(0.3)


def sample(name, process):
    with open(f"/proc/{process.pid}/status") as status:
        samples[f"{name}: anonymous MiB"].append(
            next(int(line.split()[1]) for line in status if line.startswith("RssAnon")) / 1024
        )
    samples[f"{name}: descriptors"].append(len(os.listdir(f"/proc/{process.pid}/fd")))


def write_plot():
    top = max(map(max, samples.values())) * 1.1
    parts = [
        f'<path d="M40 10V260H640" fill="none" stroke="#888"/><text x="5" y="20">{top:.0f}</text><text x="25" y="260">0</text><text x="570" y="278">{minutes:.0f} minutes</text>'
    ]
    for at, ((name, values), colour) in enumerate(zip(samples.items(), ["#06c", "#6be", "#c40", "#ea6"])):
        points = " ".join(
            f"{40 + 600 * n / len(values):.0f},{260 - 250 * value / top:.0f}" for n, value in enumerate(values)
        )
        parts.append(
            f'<polyline points="{points}" fill="none" stroke="{colour}"/><text x="{40 + 150 * at}" y="296" fill="{colour}">{name}</text>'
        )
    with open(plot, "w") as file:
        file.write(
            f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 650 305" font-family="sans-serif" font-size="12"><rect width="650" height="305" fill="#fff"/>{"".join(parts)}</svg>\n'
        )


try:
    with contextlib.redirect_stdout(io.StringIO()):
        t.sh("ip", "-batch", "-", input="link set lo up\naddr add 10.77.0.254/16 dev lo\n")
        servers = [t.agent(lasting=True, node_name="s0", performance={})]
        joining = {"lasting": True, "bootstrap": False, "retry_join": [servers[0].ip], "performance": {}}
        servers += [t.agent(node_name=f"s{n}", **joining) for n in (1, 2)]
        agent = t.agent(server=False, **joining)
        t.until(lambda: len(agent.api("GET", "/v1/status/peers")) == 3, "all servers vote")
        agent.config("service-defaults", "api", Protocol="http")
        api, extra, store = (
            agent.service("api"),
            agent.service("api", id="extra"),
            agent.service("store", tcp=traffic.echo),
        )
        web = agent.service("web", ["api", "store"])
        # A restarted agent knows only a status that was reported, and not the initial one.
        api.health("passing"), store.health("passing")
        t.reaches(web.to("api"), {"api", "extra"})
        held = t.until(web.to("store").echoing, "an echo comes")
        jobs = [traffic.background(requests, web.to("api")), traffic.background(connections, web.to("store"))]
        start, steps = time.monotonic(), 120
        for step, health in zip(range(1, steps + 1), itertools.cycle(["critical", "passing"])):
            time.sleep(max(0, start + step * minutes * 60 / steps - time.monotonic()))
            extra.health(health)
            if step % 4 == 2:
                extra.health("critical"), time.sleep(1), extra.deregister()
                time.sleep(1), extra.register()
            if step % 12 == 6:
                agent.api(
                    "PUT",
                    "/v1/connect/ca/configuration",
                    {
                        "Provider": "consul",
                        "Config": {
                            "PrivateKey": t.sh("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout")
                        },
                    },
                )
                outcomes["rotations"] += 1
            if step % 24 == 12:
                t.end(agent.process), agent.start()
                outcomes["restarts of the agent"] += 1
            if step % 24 == 19:
                leader = next(it for it in servers if agent.api("GET", "/v1/status/leader") == f"{it.ip}:8300")
                t.end(leader.process)
                t.until(
                    lambda: agent.api("GET", "/v1/status/leader") not in ("", f"{leader.ip}:8300"),
                    "another server leads",
                )
                leader.start()
                outcomes["changes of the leader"] += 1
            outcomes["echoes on one connection" if traffic.echoes(held) else "FAILED echo"] += 1
            api.backend.requests.clear(), extra.backend.requests.clear()
            sample("web", web.process), sample("api", api.process), t.alive()
        going = False
        [job.result() for job in jobs]
    write_plot()
    print(
        dict(outcomes),
        {
            name: f"{values[len(values) // 4]:.0f} at a quarter, {values[-1]:.0f} at the end"
            for name, values in samples.items()
        },
        sep="\n",
    )
finally:
    going = False
    for process in list(t.processes):
        t.end(process)
if failed := any(name.startswith("FAILED") for name in outcomes):
    print("logs in", t.folder)
else:
    shutil.rmtree(t.folder)
os._exit(sys.stdout.flush() or int(failed))
