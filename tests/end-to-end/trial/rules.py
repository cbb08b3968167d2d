"""The five rules of docs/reliability.md. Each function yields a sentence for each violation. `events` are sorted by time."""

import collections
import itertools
import math
import re
import subprocess
from pathlib import Path

from events import group
from plan import APPLICATIONS, may_disturb

CHECKER = Path(__file__).resolve().parents[3] / "artifacts/bin/Praetor.Simulation/debug/Praetor.Simulation.dll"
RECOVERY_SECONDS = 120
DETECTION_SECONDS = 60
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


def find_anomalies(history_path):
    checked = subprocess.run(["dotnet", CHECKER, "--history", history_path], capture_output=True, text=True)
    if checked.returncode:
        yield checked.stdout + checked.stderr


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
        # systemd does not report a proxy that is draining after an upgrade.
        yield from re.findall(r"^.* (?:Unhandled exception|Process terminated).*", journal, re.M)
    for kill in itertools.chain(*kills.values()):
        yield f"the journal of {kill.name} lacks the kill at {kill.time:.0f}, so it may lack other exits too"


def find_harm(events):
    for step in split_steps(events):
        for name, errors in group(step.events, "error").items():
            if not may_disturb(step.name, step.host, name):
                after = errors[0].time - step.begin
                yield f"{describe(step)} disturbed {name} {len(errors)} times, first after {after:.0f} s: {errors[0].text}"


def find_slow_recoveries(events):
    for step in split_steps(events):
        if step.end == math.inf:
            continue
        outcomes = group((it for it in step.events if it.time > step.end), "ok", "error")
        for name in APPLICATIONS:
            late = [it.text for it in outcomes[name] if it.kind == "error" and it.time > step.end + RECOVERY_SECONDS]
            if late:
                yield f"{name} did not work two minutes after {describe(step)}: {late[0]}"
            elif not outcomes[name] or outcomes[name][-1].kind == "error":
                yield f"{name} has no successful result after {describe(step)}"


def find_wrong_verdicts(events):
    failing_since = {}
    last_failure = 0
    # Warnings that are left from the previous step say nothing about a new failure.
    as_good_as_green = {"green"}
    for step in split_steps(events):
        for event in step.events:
            if event.kind == "ok":
                failing_since.pop(event.name, None)
            elif event.kind == "error":
                failing_since.setdefault(event.name, event.time)
                last_failure = event.time
            elif event.kind == "status" and event.text in as_good_as_green:
                for name in (f"{kind}@{event.name}" for kind in ("dns", "kv", "mesh", "gateway")):
                    if event.time - failing_since.get(name, math.inf) > DETECTION_SECONDS:
                        yield f"status was {event.text} in {describe(step)}, although {name} had failed for a minute"
            elif is_outage(event) and event.time - max(last_failure, step.end) > RECOVERY_SECONDS:
                yield f"all applications worked after {describe(step)}, but status on {event.name} was {event.text}"
        last_verdicts = [it[-1] for it in group(step.events, "status").values()]
        as_good_as_green = {"green", *(it.text for it in last_verdicts if not is_outage(it))}


def is_outage(event):
    return event.kind == "status" and event.text.startswith(("critical", "unavailable"))
