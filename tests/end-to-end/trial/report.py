#!/usr/bin/env python3
"""Checks the record of a run against the five rules, and writes its timeline. Usage: RESULTS=DIRECTORY report.py SEED"""

import sys

import rules
import timeline
from events import read_events, result_path

events = read_events()
finish = next(it.time for it in events if it.kind == "finish")
events = [it for it in events if it.time <= finish]
journals = {
    it.name.removesuffix("-journal.log"): it.read_text(errors="replace") for it in result_path("").glob("*-journal.log")
}
last_lines = "\n".join(result_path("steps.log").read_text().splitlines()[-15:])
checks = {
    "All steps were completed": [last_lines for it in events if it.kind == "abort"],
    "Rule 1: writes and locks are linearizable": rules.find_anomalies(result_path("history")),
    "Rule 2: no process fails": rules.find_exits(events, journals),
    "Rule 3: a step harms only what depends on it": rules.find_harm(events),
    "Rule 4: applications recover within two minutes": rules.find_slow_recoveries(events),
    "Rule 5: status agrees with the applications": rules.find_wrong_verdicts(events),
}
lines = []
failed = 0
for rule, found in checks.items():
    violations = list(dict.fromkeys(found))
    failed += bool(violations)
    lines += [f"{'[FAIL]' if violations else 'ok    '} {rule}", *(f"       {it}" for it in violations)]

seed = sys.argv[1]
summary = "\n".join(lines)
result_path("timeline.html").write_text(timeline.render(f"Production trial, seed {seed}", events, summary))
print(summary)
print(f"The seed was {seed}. The logs and timeline.html are in {result_path('')}.")
print(f"{len(checks) - failed} passed, {failed} failed")
sys.exit(failed > 0)
