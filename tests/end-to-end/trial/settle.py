#!/usr/bin/env python3
"""Waits until all applications have worked for some time, and `status` reports no outage. Usage: settle.py [SECONDS]

It fails when rule 4 or 5 is broken, because the next step needs a working cluster.
"""

import sys
import time

from events import group, read_events
from plan import APPLICATIONS, CLIENTS
from rules import RECOVERY_SECONDS, is_outage, split_steps

# The default is twice the timeout of a request, so that a late error is not charged to the next step.
calm_seconds = int(sys.argv[1]) if sys.argv[1:] else 20
limit_seconds = RECOVERY_SECONDS + calm_seconds

while True:
    time.sleep(4)
    *_, step = split_steps(read_events())
    calm_since = max([step.end] + [it.time for it in step.events if it.kind == "error"])
    calm = [it for it in step.events if it.time > calm_since]
    without_outage = {host for host, verdicts in group(calm, "status").items() if not is_outage(verdicts[-1])}
    pending = {*APPLICATIONS, *CLIENTS} - {*group(calm, "ok"), *without_outage}
    if not pending and time.time() > calm_since + calm_seconds:
        break
    if calm_since > step.end + limit_seconds or time.time() > calm_since + limit_seconds:
        sys.exit(f"The cluster did not settle after {step.name}. Rules 4 and 5 name the applications and hosts.")
