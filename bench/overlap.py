#!/usr/bin/env python3
"""Would a log be faster on this disk if a second fdatasync began while the first is under way?

    bench/overlap.py [DIRECTORY]

Writes arrive every half millisecond. One thread, or two, append what has arrived and sync it. Prints how long a write waits until it is
durable, on the idle disk and while another process keeps the disk busy.
"""

import multiprocessing
import os
import queue
import statistics
import sys
import tempfile
import threading
import time

from run import ENTRY_BYTES

ROUNDS, SECONDS = 5, 1


def mean_wait(directory, syncers):
    arrivals, waits, appending = queue.SimpleQueue(), [], threading.Lock()

    def sync(log):
        while True:
            with appending:
                batch = [arrivals.get()] + [arrivals.get() for _ in range(arrivals.qsize())]
                os.write(log, bytes(ENTRY_BYTES * len(batch)))
            os.fdatasync(log)
            waits.extend([time.monotonic() - began for began in batch if began])
            if None in batch:
                return arrivals.put(None)

    with tempfile.TemporaryFile(dir=directory) as log:
        threads = [threading.Thread(target=sync, args=[log.fileno()]) for _ in range(syncers)]
        for thread in threads:
            thread.start()
        end = time.monotonic() + SECONDS
        while time.monotonic() < end:
            arrivals.put(time.monotonic())
            time.sleep(0.0005)
        arrivals.put(None)
        for thread in threads:
            thread.join()
    return 1000 * statistics.mean(waits)


def keep_busy(directory):
    with tempfile.TemporaryFile(dir=directory) as other:
        while True:
            os.pwrite(other.fileno(), bytes(8 << 20), 0)
            os.fdatasync(other.fileno())


def compare(title, directory):
    one, two = zip(*[(mean_wait(directory, 1), mean_wait(directory, 2)) for _ in range(ROUNDS)])
    print(
        "%s: %.2f ms with one sync at a time, %.2f ms with two"
        % (title, statistics.median(one), statistics.median(two))
    )


if __name__ == "__main__":
    where = sys.argv[1] if len(sys.argv) > 1 else None
    compare("idle disk", where)
    multiprocessing.Process(target=keep_busy, args=[where], daemon=True).start()
    compare("busy disk", where)
