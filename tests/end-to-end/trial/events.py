"""The record of a run. All programs of the trial append lines to one file, and the rules read that file.

kind            name          text
begin, end      a step        the step's host, if it has one
ok, error       application   the error
status          host          green, unavailable, the first critical problem, or the kinds of the warnings
memory          host          the agent's anonymous memory in MiB
kill            host          (the trial kills the agent)
abort, finish   trial         (`abort` means that the run could not continue)
"""

import collections
import os
import time
from pathlib import Path

Event = collections.namedtuple("Event", "time kind name text", defaults=[""])


def result_path(name):
    return Path(os.environ["RESULTS"], name)


def append(name, line):
    with result_path(name).open("a") as file:
        file.write(line + "\n")


def record(kind, name, text=""):
    append("events", f"{time.time():.3f}\t{kind}\t{name}\t{' '.join(text.split())[:300]}")


def read_events():
    lines = result_path("events").read_text().split("\n")[:-1]
    return sorted(Event(float(at), *rest) for at, *rest in (it.split("\t") for it in lines))


def group(events, *kinds):
    """Returns the events of these kinds by their names."""
    groups = collections.defaultdict(list)
    for event in events:
        if event.kind in kinds:
            groups[event.name].append(event)
    return groups
