"""Searches for bodies whose cost grows with the square of their length. Bug: a long key above a long list took 4 GB for
64 KB, without a token.

Each list and map in the bodies of the golden scenarios gets thousands of elements, while each text or key beside or
above it is long. The agent has no ACLs, so that validation and the state are reached too. The measure is its
processor time. A slow request is compared with smaller ones, because the time of a linear cost depends on the host.
"""

import copy
import glob
import json
import re

import pytest

from harness.agents import Agent
from harness.files import REPOSITORY

LONG, MANY, SECONDS_MAX = "k" * 100_000, 2000, 0.3


def walk(value, path=()):
    yield path, value
    for key, inner in (
        value.items() if isinstance(value, dict) else enumerate(value[:1]) if isinstance(value, list) else ()
    ):
        yield from walk(inner, (*path, key))


def get_at(value, path):
    return get_at(value[path[0]], path[1:]) if path else value


def make_unique(value, n):
    """A small element that differs from the others by its names."""
    if isinstance(value, dict):
        return {
            key: make_unique(it, n) if re.search("Name$|ID$|^Service$|Port$", key) else it
            for key, it in value.items()
            if len(str(it)) < 150
        }
    return f"{value[:30]}{n}" if isinstance(value, str) else n + 1 if type(value) is int else value


def grow(body, many, long, is_key, is_wrong, divisor=1):
    body, count, text = copy.deepcopy(body), MANY // divisor, LONG[::divisor]
    items, parent = get_at(body, many), get_at(body, long[:-1])
    first = items[0] if isinstance(items, list) else next(iter(items.values()))
    more = {
        f"n{count - n:04}": ({} if isinstance(first, dict) else "!") if is_wrong else make_unique(first, n)
        for n in range(count)
    }
    items.extend(more.values()) if isinstance(items, list) else items.update(more)
    parent[text if is_key else long[-1]] = parent.pop(long[-1]) if is_key else text
    return body


def list_trials(body):
    """The place that gets many elements, the one that gets long, and whether that is a key. Keys of records begin with a capital."""
    for many, items in walk(body):
        if items and (
            isinstance(items, list) or isinstance(items, dict) and many and not next(iter(items))[:1].isupper()
        ):
            for long, text in walk(body):
                if long and many[: len(long) - 1] == long[:-1]:
                    if isinstance(text, str):
                        yield many, long, False
                    if isinstance(long[-1], str) and not long[-1][:1].isupper():
                        yield many, long, True


def describe_path(path):
    return ".".join(it if str(it)[:1].isupper() else "*" for it in path)


@pytest.mark.full(reason="1,500 large requests")
def test_bodies_cost_in_proportion_to_their_size():
    def measure(step, body):
        before = agent.read_processor_seconds()
        try:
            agent.request(step["method"], step["path"], body, timeout=10)
        except TimeoutError:
            pass
        return agent.read_processor_seconds() - before

    def restart():
        agent.kill()
        agent.start()

    agent, tried = Agent(role=("-dev",), env={"DOTNET_GCHeapHardLimit": "80000000"}), set()
    for file in sorted(glob.glob(f"{REPOSITORY}/tests/recordings/golden/scenarios/*.json")):
        for step in json.load(open(file))["steps"]:
            body = step.get("json")
            for many, long, is_key in (
                list_trials(body)
                if step["kind"] == "http" and re.fullmatch(r"/v1/(?!kv|operator)[\w/-]+", step["path"])
                else ()
            ):
                kind = body.get("Kind") if isinstance(body, dict) else ""
                name = f"{step['path'][:24]} {kind} {describe_path(many)} {describe_path(long)} {is_key}"
                for is_wrong in (False, True) if name not in tried else ():
                    large = grow(body, many, long, is_key, is_wrong)
                    if measure(step, large) > SECONDS_MAX:
                        # Once more, without the work that earlier requests have left.
                        restart()
                        again = measure(step, large)
                        # The timeout cuts a longer measurement short, which would make its growth look linear.
                        assert again <= 10 * SECONDS_MAX, f"{name} {is_wrong} takes {again:.1f} s"
                        restart()
                        # If the cost is linear, four requests of a quarter of the size cost as much as the large one.
                        quarter = grow(body, many, long, is_key, is_wrong, divisor=4)
                        parts = sum(measure(step, quarter) for _ in range(4))
                        assert again <= max(SECONDS_MAX, 2.5 * parts), (
                            f"{name} {is_wrong} takes {again:.2f} s, and four quarters take {parts:.2f} s"
                        )
                        restart()
                tried.add(name)
    assert len(tried) > 500, f"{len(tried)} shapes were tried"
