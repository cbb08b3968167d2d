#!/usr/bin/env python3
"""One server takes backups of a large state to a directory, alternately without and with encryption.

    bench/backup_encryption.py BINARY [--megabytes N] [--rounds N]

Prints the median duration and processor time of a backup, including its verification, and the largest growth of the
server's resident memory during a backup. The goal is that encryption takes at most 1.3 times as long.
"""

import argparse
import glob
import os
import re
import shutil
import statistics
import sys
import time
from pathlib import Path

# The harness has no type annotations.
# mypy: disable-error-code="import-not-found"
sys.path.append(str(Path(__file__).resolve().parents[1] / "tests/support"))
from harness.files import make_directory
from harness.machines import Machine
from harness.sandbox import enter_sandbox
from harness.waiting import wait_until

VALUE_BYTES = 500_000


def measure_backup(server: Machine) -> tuple[float, float, float]:
    """Returns seconds, processor seconds and MiB. A new location makes the leader take a backup at once."""
    directory = make_directory()
    memory = server.read_memory_mib()
    Path(f"/proc/{server.pid}/clear_refs").write_text("5")  # Resets the peak of the resident memory.
    began, used = time.perf_counter(), server.read_processor_seconds()
    server.manage("PUT", "/v1/praetor/backup-plan", {"Location": directory, "Interval": "1h"})
    wait_until(lambda: glob.glob(f"{directory}/*.identity"), "the backup is verified", seconds=600, pause=0.02)
    seconds, used = time.perf_counter() - began, server.read_processor_seconds() - used
    growth = server.read_memory_mib("VmHWM") - memory
    server.manage("PUT", "/v1/praetor/backup-plan", {})
    shutil.rmtree(directory)
    return seconds, used, growth


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary")
    parser.add_argument("--megabytes", type=int, default=200)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    os.environ["PRAETOR_BINARY"] = os.path.abspath(options.binary)
    with enter_sandbox():
        server = Machine(0, "s1")
        server.init()
        key = re.findall(r"praetor-recovery1\S+", server.init_output)[0]
        # Random values do not shrink, so the cipher gets as many bytes as the state has.
        for number in range(options.megabytes * 1_000_000 // VALUE_BYTES):
            server.manage("PUT", f"/v1/kv/{number}", os.urandom(VALUE_BYTES))
        measure_backup(server)
        results: dict[str, list[tuple[float, float, float]]] = {"off": [], "on": []}
        for _ in range(options.rounds):
            for setting, runs in results.items():
                assert server.run_cli("settings", "backup-encryption", setting, input=key).returncode == 0
                runs.append(measure_backup(server))
    for setting, runs in results.items():
        seconds, used, growth = zip(*runs)
        print(
            f"encryption {setting}: {statistics.median(seconds):.2f} s, {statistics.median(used):.2f} s of processor, "
            f"memory +{max(growth):.0f} MiB"
        )


if __name__ == "__main__":
    main()
