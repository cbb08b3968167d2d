#!/usr/bin/env python3
"""Counts the elections of three servers with the default configuration while all cores are busy. There should be none after the first.

    bench/elections.py --binary PATH [--minutes 30] [--burners N]

Starts a busy loop for each core; with `--burners 0` other work, such as `.ci/run`, has to keep them busy. A client writes once a second.
"""

import argparse
import json
import os
import subprocess
import sys
import time

from run import call, share_since, three_servers, ticks


def read_term(servers):
    return max(
        int(json.loads(call(server.port, "GET", "/v1/agent/self", timeout=60)[1])["Stats"]["raft"]["term"])
        for server in servers
    )


def main():
    args_of = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    args_of.add_argument("--binary", required=True)
    args_of.add_argument("--minutes", type=int, default=30)
    args_of.add_argument("--burners", type=int, default=os.cpu_count())
    args = args_of.parse_args()
    seconds = args.minutes * 60
    with three_servers(os.path.realpath(args.binary), performance={}) as servers:
        burners = [
            subprocess.Popen(["timeout", str(seconds), "sh", "-c", "while :; do :; done"]) for _ in range(args.burners)
        ]
        try:
            first, before, end, failed = read_term(servers), ticks(), time.monotonic() + seconds, 0
            while time.monotonic() < end:
                failed += call(servers[1].port, "PUT", "/v1/kv/load", "1", timeout=60)[1] != b"true"
                time.sleep(1)
            idle = share_since(before, "idle", "iowait")
            elections = read_term(servers) - first
        finally:
            for burner in burners:
                burner.terminate()
    print(
        "%d elections and %d failed writes in %d minutes; the cores were busy %.0f %% of the time"
        % (elections, failed, args.minutes, 100 - idle)
    )
    sys.exit(elections > 0)


if __name__ == "__main__":
    main()
