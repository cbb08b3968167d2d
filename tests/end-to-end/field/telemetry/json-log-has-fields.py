"""In Consul's JSON log @message is a fixed sentence and the values are fields, under the names that the text log has. Log pipelines group by both.
Also: the warning for a key without effect is logged at the start, and at a reload that adds one.
"""

from field import *

a = Agent("-log-json", role=("-dev",), config={"telemetry": {"disable_per_tenancy_usage_metrics": True}})


def entry(sentence, **fields):
    def find():
        entries = [json.loads(line) for line in a.output().split("\n")[:-1]]
        return next((it for it in entries if it["@message"] == sentence and fields.items() <= it.items()), None)

    return until(find) or {}


a.put("/v1/agent/check/register", {"Name": "disk", "TTL": "1h"}), a.put("/v1/agent/check/fail/disk?note=is%20full")
check(
    entry("Request finished", method="PUT", status=200).get("from", "").startswith("127."),
    "a request has its fields",
    a.output()[-900:],
)
check(
    entry("Check is now critical", check="disk", output="is full"),
    "a value in quotes is a field without them",
    a.output()[-900:],
)
check(
    entry("telemetry.disable_per_tenancy_usage_metrics = true has no effect in this version of Praetor"),
    "a key without effect is logged at the start",
)
a.configure({"experiments": ["x"]}), a.put("/v1/agent/reload")
check(entry("experiments has no effect in this version of Praetor"), "and at a reload")
done()
