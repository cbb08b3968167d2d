"""In Consul's JSON log @message is a fixed sentence and the values are fields, under the names that the text log
has. Log pipelines group by both. Also: the warning for a key without effect is logged at the start, and at a reload
that adds one.
"""

import json

from harness.agents import Agent
from harness.waiting import wait_until


def test_json_log_has_fields():
    agent = Agent("-log-json", role=("-dev",), config={"telemetry": {"disable_per_tenancy_usage_metrics": True}})

    def wait_for_entry(sentence, **fields):
        def find():
            entries = [json.loads(line) for line in agent.read_log().split("\n")[:-1]]
            return next((it for it in entries if it["@message"] == sentence and fields.items() <= it.items()), None)

        return wait_until(find, f"the log has the message {sentence!r} with the fields {fields}")

    agent.put("/v1/agent/check/register", {"Name": "disk", "TTL": "1h"})
    agent.put("/v1/agent/check/fail/disk?note=is%20full")
    assert wait_for_entry("Request finished", method="PUT", status=200).get("from", "").startswith("127."), (
        "a request has its fields"
    )
    assert wait_for_entry("Check is now critical", check="disk", output="is full"), (
        "a value in quotes is a field without them"
    )
    assert wait_for_entry(
        "telemetry.disable_per_tenancy_usage_metrics = true has no effect in this version of Praetor"
    ), "a key without effect is logged at the start"
    agent.configure({"experiments": ["x"]})
    agent.put("/v1/agent/reload")
    assert wait_for_entry("experiments has no effect in this version of Praetor"), (
        "a key without effect is logged at a reload"
    )
