#!/usr/bin/env python3
"""What runs where, and what each step may disturb. `plan.py SEED STEPS` prints the steps of a run."""

import collections
import random
import re
import sys
from pathlib import Path

CLIENTS = ("c1", "c2", "c3")
# An application named KIND@HOST runs on HOST, and depends on the agents of `hosts`.
Application = collections.namedtuple("Application", "group hosts")
APPLICATIONS = {
    **{f"kv@{it}": Application("requests", [it]) for it in CLIENTS},
    "large@c3": Application("requests", ["c3"]),
    "queries@c3": Application("requests", ["c3"]),
    "templates@c1": Application("requests", ["c1"]),
    "stream@c2": Application("requests", ["c2"]),
    "secrets@c1": Application("requests", ["c1", "c2"]),
    "vault@c1": Application("locks", ["c1", "c2"]),
    "patroni@c2": Application("locks", ["c1", "c2"]),
    **{f"lock@{it}": Application("locks", [it]) for it in CLIENTS},
    **{f"dns@{it}": Application("dns", [it]) for it in CLIENTS},
    "checks@c2": Application("checks", ["c2"]),
    "external@c2": Application("external", ["c2"]),
    "expiry@c1": Application("expiry", []),
    "mesh@c1": Application("mesh", CLIENTS),
    "gateway@c3": Application("mesh", ["c2", "c3"]),
}


def read_table():
    """Returns the groups that each step may disturb on any host, and on its own host. The published page is the source."""
    page = (Path(__file__).resolve().parents[3] / "docs/reliability.md").read_text()
    section = page.partition("## What each step may disturb")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| (`.*?) \|.*\|(.*)\|(.*)\|$", section, re.M)
    return {
        step: (anywhere, on_host) for steps, anywhere, on_host in rows for step in re.findall(r"`([a-z-]+)`", steps)
    }


TABLE = read_table()


def may_disturb(step, host, name):
    if step == "set-up":
        return True
    anywhere, on_host = TABLE[step]
    application = APPLICATIONS[name]
    allowed = f"{anywhere},{on_host}" if host in application.hosts else anywhere
    return any(it.strip().lower() in (application.group, "everything") for it in allowed.split(","))


def print_plan(seed, fixed):
    """Each line has a step, a number that chooses its host, and the seconds of a fault."""
    if unknown := set(fixed) - set(TABLE):
        sys.exit(f"There is no step {', '.join(unknown)}. The steps are: {' '.join(TABLE)}")
    chance = random.Random(seed)
    # A step repeats only after all others have run.
    for step in fixed or [it for _ in range(100) for it in chance.sample(sorted(TABLE), len(TABLE))]:
        print(step, chance.randrange(6), chance.choice([15, 40, 75]))


if __name__ == "__main__":
    print_plan(sys.argv[1], sys.argv[2].split())
