"""Rules 2 to 5 of docs/reliability.md. Each function yields a sentence for each violation. `events` are sorted by time."""

import collections
import itertools
import math
import re

from events import group
from plan import APPLICATIONS, may_disturb

RECOVERY_SECONDS, DETECTION_SECONDS = 120, 60
# A step lasts from `begin` to `end`, and its consequences last until the next step begins.
Step = collections.namedtuple("Step", "name host begin end events")


def split_steps(events):
    starts = [n for n, it in enumerate(events) if it.kind == "begin"]
    for start, stop in itertools.pairwise([*starts, len(events)]):
        first, *own = events[start:stop]
        end = next((it.time for it in own if it.kind == "end"), math.inf)
        yield Step(first.name, first.text, first.time, end, own)


def describe(step):
    return f"{step.name} {step.host}".strip() + f" (at {step.begin:.0f})"


def find_exits(events, journals):
    """`journals` has the text of each host's journal."""
    kills = group(events, "kill")
    for host, journal in journals.items():
        for at, unit, how in re.findall(r"^([\d.]+) .* (consul\S*): Main process exited, (.*)", journal, re.M):
            kill = next((it for it in kills[host] if 0 <= float(at) - it.time < 10), None)
            if kill and unit == "consul.service" and "9/KILL" in how:
                kills[host].remove(kill)
            else:
                yield f"{unit} on {host} exited at {float(at):.0f}: {how}"


def find_harm(events):
    for step in split_steps(events):
        for name, errors in group(step.events, "error").items():
            if not may_disturb(step.name, step.host, name):
                after = errors[0].time - step.begin
                yield f"{describe(step)} disturbed {name} {len(errors)} times, first after {after:.0f} s: {errors[0].text}"


def find_slow_recoveries(events):
    for step in split_steps(events):
        outcomes = group((it for it in step.events if it.time > step.end), "ok", "error")
        for name in APPLICATIONS if step.end < math.inf else []:
            late = [it.text for it in outcomes[name] if it.kind == "error" and it.time > step.end + RECOVERY_SECONDS]
            if late or not outcomes[name] or outcomes[name][-1].kind == "error":
                yield f"{name} did not work two minutes after {describe(step)}: {late[0] if late else 'no result'}"


def find_wrong_verdicts(events):
    failing_since, last_failure = {}, 0
    for step in split_steps(events):
        for event in step.events:
            if event.kind == "ok":
                failing_since.pop(event.name, None)
            elif event.kind == "error":
                failing_since.setdefault(event.name, event.time)
                last_failure = event.time
            elif event.kind == "status" and event.text == "green":
                for name in (f"{kind}@{event.name}" for kind in ("dns", "kv", "mesh", "gateway")):
                    if event.time - failing_since.get(name, math.inf) > DETECTION_SECONDS:
                        yield f"status was green in {describe(step)}, although {name} had failed for a minute"
            elif is_outage(event) and event.time - max(last_failure, step.end) > RECOVERY_SECONDS:
                yield f"all applications worked after {describe(step)}, but status on {event.name} was {event.text}"


def is_outage(event):
    return event.kind == "status" and event.text.startswith(("critical", "unavailable"))
