"""Assertions about the outcomes of requests. `wire.Reply` defines an outcome."""

import math


def assert_outcomes(target, rows):
    """Each row has the expected outcome, the path, and optionally the headers and the method."""
    for expected, *request in rows:
        reply = target.get(*request)
        assert reply.outcome == expected, f"the request {request!s:.150} has the outcome {expected!r}\nSeen: {reply}"


def assert_shares(counts, weights, what):
    """Each count must be within five standard deviations of its weight's share, and no other outcome may occur."""
    message = f"{what}\nSeen: {dict(counts)}, for the weights {weights}"
    assert set(counts) <= set(weights), message
    total = sum(counts.values())
    for outcome, weight in weights.items():
        share = weight / sum(weights.values())
        assert abs(counts[outcome] - total * share) <= 5 * math.sqrt(total * share * (1 - share)), message


def assert_status_after(reply, status, seconds, what):
    """The response may be 10% early, or 4 seconds late."""
    message = f"{what}\nSeen: {reply}, instead of status {status} after {seconds} s"
    assert reply.status == status and seconds * 0.9 <= reply.seconds <= seconds + 4, message
