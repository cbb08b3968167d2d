"""Tries all operations before and during a fault, and counts the attempts that succeed."""

import functools
import random
import time
import uuid
from dataclasses import dataclass

from harness.clusters import wait_for_leader
from harness.faults import set_firewall
from harness.waiting import run_in_background, wait_for_value
from partial_faults.operations import LockHolder

# The cluster has this long to react to the fault. Earlier attempts do not count.
GRACE_SECONDS = 30
MEASURED_SECONDS = 60
INTERVAL_SECONDS = 3
PERCENT_MIN = 90


@dataclass
class Measurement:
    """`results` has a list for each operation, with None for each success and a reason for each failure."""

    results: dict

    @property
    def percentages(self):
        return {name: 100 * results.count(None) // len(results) for name, results in self.results.items()}

    def assert_success(self, percent_min=PERCENT_MIN):
        __tracebackhide__ = True
        failures = [
            f"{name}: {percent}%, for example: {next(filter(None, self.results[name]))}"
            for name, percent in self.percentages.items()
            if percent < percent_min
        ]
        if failures:
            raise AssertionError("\n".join([f"{percent_min}% of the attempts of each operation succeed", *failures]))


def measure(cluster, operations, fault):
    """Checks that every operation works, then calls `fault(cluster)`, and returns the Measurement."""
    locks = {"lock": LockHolder(cluster.busy), "lock elsewhere": LockHolder(cluster.elsewhere)}
    wait_for_value(lambda: _list_failures(operations), [], "every operation succeeds before the fault")
    is_leader = wait_for_leader(cluster.servers) is cluster.faulty
    assert is_leader == (cluster.role == "leader"), f"the server that gets the fault is still a {cluster.role}"
    # The watchers must send their next queries while their agents still reach only the faulty server.
    time.sleep(1)
    set_firewall()
    fault(cluster)

    results = {name: [] for name in operations}
    for second, name, reason in _sample(operations, GRACE_SECONDS + MEASURED_SECONDS):
        if second >= GRACE_SECONDS:
            results[name].append(reason)
    for name, holder in locks.items():
        results[name] = [None if holder.has_lock(cluster.healthy[0]) else "the session has lost its lock"]
    return Measurement(results)


def _list_failures(operations):
    return [(name, reason) for _, name, reason in _sample(operations, INTERVAL_SECONDS) if reason]


def _sample(operations, seconds):
    """Starts each operation once in each interval, without waiting for earlier attempts.

    Returns the start time, the operation's name and the result of each attempt.
    """
    # Random times keep an operation from falling in step with a round-robin choice of servers.
    schedule = sorted(
        (interval + random.random() * INTERVAL_SECONDS, name)
        for interval in range(0, seconds, INTERVAL_SECONDS)
        for name in operations
    )
    began = time.monotonic()
    attempts = []
    for second, name in schedule:
        time.sleep(max(0, began + second - time.monotonic()))
        attempt = functools.partial(operations[name], f"s{uuid.uuid4().hex[:12]}")
        attempts.append((second, name, run_in_background(attempt)))
    return [(second, name, attempt.result()) for second, name, attempt in attempts]
