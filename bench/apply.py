#!/usr/bin/env python3
"""Applies a large directory to an empty server with ACLs, and then compares the two.

    bench/apply.py BINARY [--scale N]

The scale 10 has 3,000 config entries, 2,000 policies and 20,000 keys. The goals are 30 s for apply and 5 s for diff,
and at most twelve times the cost of a tenth of the objects.
"""

import argparse
import resource
import subprocess
import time
from pathlib import Path
from typing import Any

from side_by_side import Bench

TOKEN = "00000000-0000-4000-8000-000000000001"


def write_directory(root: Path, scale: int) -> None:
    files = {"apply.hcl": 'datacenter = "dc1"\ncovers = ["config/", "policies/", "kv/shop/"]\n'}
    for n in range(60 * scale):
        # Ten services route to the first service of their group.
        route = f'Match {{ HTTP {{ PathPrefix = "/a" }} }}, Destination {{ Service = "s{n - n % 10}" }}'
        entries = {
            "defaults": 'Protocol = "http"',
            "resolver": 'Subsets { v1 { Filter = "Service.Meta.v == 1" }, v2 { Filter = "Service.Meta.v == 2" } }',
            "splitter": 'Splits = [{ Weight = 90, ServiceSubset = "v1" }, { Weight = 10, ServiceSubset = "v2" }]',
            "router": f"Routes = [{{ {route} }}]",
            "intentions": f'Sources = [{{ Name = "s{n + 1}", Action = "allow" }}]',
        }
        for kind, fields in entries.items():
            files[f"config/s{n}/{kind}.hcl"] = f'Kind = "service-{kind}"\nName = "s{n}"\n{fields}\n'
    for n in range(200 * scale):
        files[f"policies/p{n}.hcl"] = f'service "s{n}" {{ policy = "write" }}\nnode_prefix "" {{ policy = "read" }}\n'
    for n in range(2000 * scale):
        files[f"kv/shop/{n // 100}/{n}"] = "x" * 100
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


def read_command_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Apply(Bench):
    def __init__(self, binary: str, scale: int) -> None:
        super().__init__(binary, 0)
        self.scale = scale

    def measure(self) -> dict[str, tuple[float, float]]:
        server = self.single(acl={"enabled": True, "default_policy": "allow", "tokens": {"initial_management": TOKEN}})
        write_directory(Path(self.root, "state"), self.scale)
        return {command: self.measure_command(server, command) for command in ("apply", "diff")}

    def measure_command(self, server: Any, command: str) -> tuple[float, float]:
        """Returns the elapsed time, and the processor time of the command and the server together."""
        flags = [f"-http-addr=127.0.0.1:{server.http}", f"-token={TOKEN}"]
        began, own, served = time.perf_counter(), read_command_seconds(), server.read_cpu_seconds()
        subprocess.run(
            [self.binary, command, *flags, f"{self.root}/state"], stdout=subprocess.DEVNULL, check=True, timeout=900
        )
        elapsed = time.perf_counter() - began
        own, served = read_command_seconds() - own, server.read_cpu_seconds() - served
        print(
            f"{command} of {2500 * self.scale} objects: {elapsed:.2f} s,"
            f" with {own:.2f} s of processor time in the command and {served:.2f} s in the server",
            flush=True,
        )
        return elapsed, own + served


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary")
    parser.add_argument("--scale", type=int, default=10, help="a multiple of 10")
    options = parser.parse_args()
    small, large = (Apply(options.binary, it).run("measure") for it in (options.scale // 10, options.scale))
    for name, (seconds, processor) in large.items():
        print(
            f"{name} grows {seconds / small[name][0]:.1f} times, and its processor time {processor / small[name][1]:.1f} times"
        )
