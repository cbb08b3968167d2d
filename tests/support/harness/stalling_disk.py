"""Stalls the disk of an agent with a seccomp filter that holds each fsync and fdatasync. Needs Linux 5.5."""

import contextlib
import ctypes
import fcntl
import os
import select
import struct
import threading
from concurrent.futures import ThreadPoolExecutor

from harness.waiting import run_in_background

# The constants of <linux/filter.h>, <linux/prctl.h> and <linux/seccomp.h>.
LOAD, JUMP_IF_EQUAL, RETURN = 0x20, 0x15, 0x06
ALLOW, NOTIFY = 0x7FFF0000, 0x7FC00000
NO_NEW_PRIVILEGES, SET_FILTER, NEW_LISTENER = 38, 1, 8
RECEIVE, SEND, CONTINUE = 0xC0502100, 0xC0182101, 1
SYSTEM_CALLS = {"x86_64": (317, 74, 75), "aarch64": (277, 82, 83)}


class StallingDisk:
    """Syncs wait while the event `works` is cleared."""

    def __init__(self):
        self.works, self.has_stalled = threading.Event(), False
        self.works.set()

    def run(self, start_agent):
        """Starts the agent from a new thread, because a thread can never remove its filter."""
        with ThreadPoolExecutor(1) as thread:
            listener = thread.submit(self._install_filter).result()
            run_in_background(lambda: self._serve(listener))
            return thread.submit(start_agent).result()

    @staticmethod
    def _install_filter():
        seccomp, fsync, fdatasync = SYSTEM_CALLS[os.uname().machine]
        steps = [
            (LOAD, 0, 0, 0),
            (JUMP_IF_EQUAL, 2, 0, fsync),
            (JUMP_IF_EQUAL, 1, 0, fdatasync),
            (RETURN, 0, 0, ALLOW),
            (RETURN, 0, 0, NOTIFY),
        ]
        program = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *it) for it in steps))
        libc = ctypes.CDLL(None, use_errno=True)
        libc.prctl(NO_NEW_PRIVILEGES, *map(ctypes.c_ulong, (1, 0, 0, 0)))
        listener = libc.syscall(
            seccomp, SET_FILTER, NEW_LISTENER, struct.pack("HP", len(steps), ctypes.addressof(program))
        )
        assert listener >= 0, f"the kernel installs the seccomp filter: {os.strerror(ctypes.get_errno())}"
        return listener

    def _serve(self, listener):
        events = select.poll()
        events.register(listener, select.POLLIN)
        while not events.poll()[0][1] & select.POLLHUP:
            with contextlib.suppress(OSError):  # A signal has interrupted the sync.
                fcntl.ioctl(listener, RECEIVE, sync := bytearray(80))
                self.has_stalled |= not self.works.is_set()
                self.works.wait()
                fcntl.ioctl(listener, SEND, sync[:8] + struct.pack("qiI", 0, 0, CONTINUE))
        os.close(listener)
