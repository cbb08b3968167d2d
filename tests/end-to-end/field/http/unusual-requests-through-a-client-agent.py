"""No public report: questions that no recording asks, which Consul 1.7.3 answers as expected here."""

from cluster import *

(only,) = group(1)
agent = client(1, config={"log_level": "debug"})
# An error while the agent joined must not suppress the line below.
time.sleep(1)
agent.put("/v1/kv/k", "v")
got = agent.get("/v1/kv/k?index=1&wait=1200h")
check(got.status == 200, "a long wait is cut to max_query_time", got)
got = agent.put("/v1/operator/autopilot/configuration?cas=&token=secret", {"MinQuorum": 7})
check(got.status == 400, "an empty cas is refused", got)
request = "method=PUT url=/v1/operator/autopilot/configuration?cas from="
check(
    until(lambda: f"[ERROR] agent.http: Request error: {request}" in agent.output()),
    "the error is logged",
    agent.output()[-1000:],
)
check(
    until(lambda: f"[DEBUG] agent.http: Request finished: {request}" in agent.output()),
    "the debug log names the request",
)
check("=secret" not in agent.output(), "without its token")
done()
