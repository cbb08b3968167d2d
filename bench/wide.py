#!/usr/bin/env python3
"""Time many features through each interface, at a usual size and at ten times that size, side by side.

    bench/wide.py NAME=BINARY [NAME=BINARY] [--only REGEX] [--sizes 1,10] [--seed N] [--seconds S] [--rounds N]

Each binary runs one server and one client agent, with ACLs and default deny. At size 1 the cluster has 200 nodes, 200
services with 2,000 instances, 4,200 checks, 5,000 KV entries, 200 tokens with their policies, and 300 config entries.
A row repeats one operation with changing inputs. Reads marked "changing" follow a write, so that no stored response fits.

The report has the processor time of one operation (server, client agent and command together) and its median elapsed
time. "times better" is the second binary's processor time divided by the first's. "growth" is the first binary's cost
divided by its cost at the smallest size. A row whose responses differ in length by more than half is marked and left out
of the summary, because the programs then do different work.
"""

import argparse
import os
import re
import statistics
import sys
import tempfile
import time
from typing import NamedTuple

from wide_cluster import Cluster, Unsupported
from wide_rows import ROWS, Operation


class Cost(NamedTuple):
    processor: float
    elapsed: float
    length: float


Results = dict[str, dict[int, dict[str, Cost]]]


def measure(cluster: Cluster, operation: Operation, seconds: float) -> Cost:
    elapsed: list[float] = []
    length, began, used = 0, time.time(), cluster.read_processor_seconds()
    while len(elapsed) < 2 or (time.time() - began < seconds and len(elapsed) < 2000):
        start = time.perf_counter()
        length += len(operation(cluster))
        elapsed.append(time.perf_counter() - start)
    used = cluster.read_processor_seconds() - used
    return Cost(used / len(elapsed), statistics.median(elapsed), length / len(elapsed))


def run_row(clusters: dict[str, Cluster], operation: Operation, options: argparse.Namespace) -> dict[str, Cost]:
    """The binaries take turns, so that the host's drift affects all. The first call of each is not measured."""
    samples: dict[str, list[Cost]] = {name: [] for name in clusters}
    for turn in range(1 + options.rounds):
        for name in list(samples):
            try:
                if turn == 0:
                    operation(clusters[name])
                else:
                    samples[name].append(measure(clusters[name], operation, options.seconds))
            except Unsupported as error:
                print(f"  {name}: {error}", file=sys.stderr)
                del samples[name]
    for cluster in clusters.values():
        cluster.stop_followers()
    return {name: Cost(*map(statistics.median, zip(*rounds))) for name, rounds in samples.items()}


def report(results: Results, names: list[str]) -> None:
    print(f"| row | size | {' | '.join(f'{name}: processor, elapsed ms' for name in names)} | times better | growth |")
    print("| --- " * (len(names) + 4) + "|")
    ratios = []
    for title, by_size in results.items():
        smallest = by_size[min(by_size)].get(names[0])
        for size, costs in by_size.items():
            ours, theirs = costs.get(names[0]), costs.get(names[1]) if names[1:] else None
            ratio = ""
            if ours and theirs:
                ratio = f"{theirs.processor / ours.processor:.2f}"
                if abs(ours.length - theirs.length) > 0.5 * max(ours.length, theirs.length, 200):
                    ratio += " (lengths differ)"
                else:
                    ratios.append(theirs.processor / ours.processor)
            growth = f"{ours.processor / smallest.processor:.1f}" if ours and smallest and ours is not smallest else ""
            cells = [
                f"{it.processor * 1e3:.3g}, {it.elapsed * 1e3:.3g}" if (it := costs.get(name)) else "-"
                for name in names
            ]
            print(f"| {title} | {size} | {' | '.join(cells)} | {ratio} | {growth} |")
    if ratios:
        print(
            f"{len(ratios)} figures: {sum(it >= 2 for it in ratios)} at least twice as good, {sum(it < 1 for it in ratios)} worse, "
            f"lowest {min(ratios):.2f}, geometric mean {statistics.geometric_mean(ratios):.2f}"
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binaries", nargs="+", metavar="NAME=BINARY")
    parser.add_argument("--only", default="")
    parser.add_argument("--sizes", default="1,10")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seconds", type=float, default=0.4)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    binaries = dict(text.split("=", 1) for text in options.binaries)
    results: Results = {title: {} for title in ROWS if re.search(options.only, title)}
    for size in map(int, options.sizes.split(",")):
        with tempfile.TemporaryDirectory(prefix="wide-") as root:
            clusters: dict[str, Cluster] = {}
            try:
                # A cluster chooses its ports when it is created, and the connections of another could take them.
                for name, binary in binaries.items():
                    clusters[name] = Cluster(os.path.abspath(binary), os.path.join(root, name), size, options.seed)
                    clusters[name].start()
                for title in results:
                    results[title][size] = run_row(clusters, ROWS[title], options)
                memory = ", ".join(f"{name} {it.server.read_memory_mib('VmHWM'):.0f}" for name, it in clusters.items())
                print(f"Size {size}, the server's peak resident MiB: {memory}", flush=True)
            finally:
                for cluster in clusters.values():
                    cluster.stop()
    report(results, list(binaries))


if __name__ == "__main__":
    main()
