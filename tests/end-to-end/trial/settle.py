#!/usr/bin/env python3
"""Waits until the last step has no more consequences. Fails when rule 4 or 5 is broken, because the next step needs a working cluster."""

import sys
import time

from events import group, read_events
from plan import APPLICATIONS, CLIENTS
from rules import RECOVERY_SECONDS, is_outage, split_steps

# Longer than the timeouts of the applications, so that a late error is not charged to the next step.
CALM_SECONDS = 20

while True:
    time.sleep(4)
    *_, step = split_steps(read_events())
    calm_since = max([step.end] + [it.time for it in step.events if it.kind == "error"])
    calm = [it for it in step.events if it.time > calm_since]
    all_work = set(group(calm, "ok")) == set(APPLICATIONS)
    without_outage = {host for host, verdicts in group(calm, "status").items() if not is_outage(verdicts[-1])}
    if all_work and without_outage == set(CLIENTS) and time.time() > calm_since + CALM_SECONDS:
        break
    if (
        calm_since > step.end + RECOVERY_SECONDS + CALM_SECONDS
        or time.time() > calm_since + RECOVERY_SECONDS + CALM_SECONDS
    ):
        sys.exit("The cluster did not settle.")
