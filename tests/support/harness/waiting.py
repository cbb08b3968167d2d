"""Waits for conditions and for background work. Only `happens_within` can time out without failing the test."""

import threading
import time
from concurrent.futures import Future

# The limit is generous, because a busy host is slow, and a test that passes never reaches it.
WAIT_SECONDS = 60

# Timeouts, and failures in other threads. They fail the test even if nobody receives the exception.
failures = []


class WaitTimeout(AssertionError):
    """A condition did not become true in time."""


def wait_until(condition, what, *, seconds=WAIT_SECONDS, pause=0.1, show=None, retry_on=()):
    """Calls `condition` until it returns a true value, and returns that value. Raises WaitTimeout otherwise.

    `what` states what must happen, for example "the follower has the key". After a timeout, the result of the function
    `show` is added to the message. An exception of a type in `retry_on` counts as a false value.
    """
    __tracebackhide__ = True
    deadline = time.monotonic() + seconds
    while True:
        try:
            if last := condition():
                return last
        except retry_on as error:
            last = error
        if time.monotonic() > deadline:
            failures.append(WaitTimeout(f"This did not happen within {seconds:g} s: {what}\n{_describe(last, show)}"))
            raise failures[-1]
        time.sleep(pause)


def _describe(last, show):
    if show and not isinstance(last, Exception):
        try:
            last = show()
        except Exception as error:  # The timeout is the failure to report, and this error must not replace it.
            last = error
    return f"Last seen: {last}"


def wait_for_value(read, expected, what, **options):
    """Calls `read` until it returns the expected value. The options are those of `wait_until`."""
    __tracebackhide__ = True
    last = None

    def matches():
        nonlocal last
        last = read()
        return last == expected

    wait_until(matches, what, show=lambda: f"{last!r}, instead of {expected!r}", **options)


def happens_within(condition, *, seconds, pause=0.1):
    """Returns whether `condition` becomes true in time. Use it only for what must not happen, or need not happen."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(pause)
    return True


def run_in_background(work):
    """Calls `work` in a thread, and returns a Future. Unlike the threads of an executor, this thread may run forever."""
    future = Future()

    def run():
        try:
            future.set_result(work())
        except Exception as error:
            if isinstance(error, AssertionError):
                failures.append(error)
            future.set_exception(error)

    threading.Thread(target=run, daemon=True).start()
    return future
