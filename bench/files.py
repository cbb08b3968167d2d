#!/usr/bin/env python3
"""How many new files a second can this file system make durable? That is the floor of registrations at an agent.

    bench/files.py [DIRECTORY]

Makes the calls of FileBatch and nothing else: write each file and start its write-back, sync each, rename each, sync
the directory. Linux only.
"""

import ctypes
import os
import statistics
import sys
import tempfile
import time

ROUNDS, FILES, FILE_BYTES, BATCHES = 5, 1024, 400, (1, 8, 16, 64)
SYNC_FILE_RANGE_WRITE = 2
LIBC = ctypes.CDLL(None)


def sync(path, call):
    descriptor = os.open(path, os.O_RDONLY)
    call(descriptor)
    os.close(descriptor)


def commit(directory, paths):
    for path in paths:
        with open(path + ".tmp", "wb", buffering=0) as file:
            file.write(bytes(FILE_BYTES))
            LIBC.sync_file_range(file.fileno(), ctypes.c_int64(0), ctypes.c_int64(0), SYNC_FILE_RANGE_WRITE)
    for path in paths:
        sync(path + ".tmp", os.fdatasync)
    for path in paths:
        os.rename(path + ".tmp", path)
    sync(directory, os.fsync)


def rate(directory, batch):
    began = time.monotonic()
    for first in range(0, FILES, batch):
        commit(directory, [f"{directory}/{n:064}" for n in range(first, first + batch)])
    return FILES / (time.monotonic() - began)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(dir=sys.argv[1] if len(sys.argv) > 1 else None) as root:
        rounds = [[rate(tempfile.mkdtemp(dir=root), batch) for batch in BATCHES] for _ in range(ROUNDS)]
    for batch, rates in zip(BATCHES, zip(*rounds)):
        print("batches of %2d: %5.0f files a second" % (batch, statistics.median(rates)))
