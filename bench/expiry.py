#!/usr/bin/env python3
"""Many keys expire at the same moment on three servers, while a client writes another key.

    bench/expiry.py BINARY [--keys N] [--seconds N]

The keys expire --seconds after their loading begins. Prints the time from that deadline until all keys are gone (the goal is 5 s),
and the latency of the other writes before and during the expiry (the goal is 100 ms).
"""

import argparse
import base64
import json
import statistics
import time

from side_by_side import Bench

BASELINE_SECONDS = 2


def measure_writes(name, agent, is_done):
    latencies = []
    while not latencies or not is_done():
        began = time.perf_counter()
        assert agent.call("PUT", "/v1/kv/other", str(began))[0] == 200
        latencies.append((time.perf_counter() - began) * 1e3)
    print(f"{len(latencies)} writes {name}: median {statistics.median(latencies):.1f} ms, max {max(latencies):.1f} ms")


class Expiry(Bench):
    def __init__(self, options):
        super().__init__(options.binary, options.seconds)
        self.keys = [f"expiry/{n:08}" for n in range(options.keys)]

    def expire(self):
        leader, _ = self.three(default_timing=True)
        deadline = int(time.time()) + self.seconds
        write = {
            "Verb": "set",
            "Value": base64.b64encode(b"x" * 100).decode(),
            "ExpiresAt": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(deadline)),
        }
        for start in range(0, len(self.keys), 128):
            body = json.dumps([{"KV": {**write, "Key": it}} for it in self.keys[start : start + 128]])
            status, text = leader.call("PUT", "/v1/txn", body)
            assert status == 200, text
        pause = deadline - BASELINE_SECONDS - time.time()
        assert pause > 0, "Loading the keys took too long. Raise --seconds."
        time.sleep(pause)

        def is_gone():
            assert time.time() < deadline + 60, "The keys did not expire."
            # The last key expires last. Listing the prefix any earlier would load the leader.
            return all(leader.call("GET", f"/v1/kv/{it}")[0] == 404 for it in (self.keys[-1], "expiry/?keys"))

        measure_writes("before the expiry", leader, lambda: time.time() >= deadline)
        measure_writes("during the expiry", leader, is_gone)
        print(f"{len(self.keys)} keys were gone {time.time() - deadline:.2f} s after their deadline")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary")
    parser.add_argument("--keys", type=int, default=100_000)
    parser.add_argument("--seconds", type=int, default=30)
    Expiry(parser.parse_args()).run("expire")
