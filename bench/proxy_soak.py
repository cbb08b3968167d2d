#!/usr/bin/python3
"""proxy_soak.py BINARY PLOT.svg [MINUTES]: two sidecars under steady traffic for an hour, in a network namespace of their own.

Instances come and go, the root is rotated ten times, and the leader of three servers and the proxies' client agent are each killed five times. Prints the outcomes of all requests and
connections, and plots the memory and the descriptors of both proxies. The exit code is 1 if anything failed. The script needs python3-h2.
"""

import collections
import contextlib
import itertools
import os
import shutil
import sys
import time
from functools import partial
from pathlib import Path

sys.path.extend(str(Path(__file__).resolve().parents[1] / "tests" / it) for it in ("support", "end-to-end"))
from harness.pki import run_openssl
from harness.sandbox import enter_sandbox
from harness.waiting import run_in_background
from traffic.mesh import Mesh
from traffic.wire import echo, echoes, encode_request, exchange

binary, plot, minutes = os.path.abspath(sys.argv[1]), os.path.abspath(sys.argv[2]), float((sys.argv[3:] or [60])[0])
outcomes, samples, going = collections.Counter(), collections.defaultdict(list), True


def requests(port):
    """Fifty on each connection."""
    while going:
        with port.connect() as sock:
            for _ in range(50):
                reply = exchange(sock, encode_request("/", {}, "POST", b"x" * 1000))
                outcomes[
                    "requests"
                    if reply.status == 200 and len(reply.body) == 1000
                    else f"FAILED request {reply.status} {reply.body[:120]}"
                ] += 1
                time.sleep(0.02)


def connections(port):
    while going:
        sock = port.try_echo()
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


with enter_sandbox() as directory, contextlib.chdir(directory), Mesh(binary, wait_seconds=120) as mesh:
    servers = [mesh.start_agent(persistent=True, node_name="s0", performance={})]
    joining = {"persistent": True, "bootstrap": False, "retry_join": [servers[0].address], "performance": {}}
    servers += [mesh.start_agent(node_name=f"s{n}", **joining) for n in (1, 2)]
    agent = mesh.start_agent(server=False, **joining)
    mesh.wait_until(lambda: len(agent.manage("GET", "/v1/status/peers")) == 3, "all servers vote")
    agent.write_config("service-defaults", "api", Protocol="http")
    api, extra, store = (
        agent.add_service("api"),
        agent.add_service("api", id="extra"),
        agent.add_service("store", tcp=echo),
    )
    web = agent.add_service("web", ["api", "store"])
    # A restarted agent knows only a status that was reported, and not the initial one.
    api.set_health("passing"), store.set_health("passing")
    mesh.wait_for_outcome(web.get_upstream("api"), {"api", "extra"})
    held = mesh.wait_until(web.get_upstream("store").try_echo, "an echo comes")
    jobs = [
        run_in_background(partial(requests, web.get_upstream("api"))),
        run_in_background(partial(connections, web.get_upstream("store"))),
    ]
    start, steps = time.monotonic(), 120
    for step, health in zip(range(1, steps + 1), itertools.cycle(["critical", "passing"])):
        time.sleep(max(0, start + step * minutes * 60 / steps - time.monotonic()))
        extra.set_health(health)
        if step % 4 == 2:
            extra.set_health("critical"), time.sleep(1), extra.deregister()
            time.sleep(1), extra.register()
        if step % 12 == 6:
            agent.manage(
                "PUT",
                "/v1/connect/ca/configuration",
                {
                    "Provider": "consul",
                    "Config": {"PrivateKey": run_openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout")},
                },
            )
            outcomes["rotations"] += 1
        if step % 24 == 12:
            mesh.kill(agent), agent.start()
            outcomes["restarts of the agent"] += 1
        if step % 24 == 19:
            leader = next(it for it in servers if agent.manage("GET", "/v1/status/leader") == f"{it.address}:8300")
            mesh.kill(leader)
            mesh.wait_until(
                lambda: agent.manage("GET", "/v1/status/leader") not in ("", f"{leader.address}:8300"),
                "another server leads",
            )
            leader.start()
            outcomes["changes of the leader"] += 1
        outcomes["echoes on one connection" if echoes(held) else "FAILED echo"] += 1
        api.backend.requests.clear(), extra.backend.requests.clear()
        sample("web", web.process), sample("api", api.process), mesh.assert_running()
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
    if any(name.startswith("FAILED") for name in outcomes):
        sys.exit(f"The logs are in {shutil.copytree(directory, plot + '.logs', dirs_exist_ok=True)}.")
