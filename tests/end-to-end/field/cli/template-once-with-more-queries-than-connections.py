"""https://github.com/hashicorp/consul-template/issues/1346 , https://github.com/hashicorp/consul-template/issues/830
A template has more queries than the agent takes connections from one address. Its reporter says that -once works all the same.
Expected: with -once a query that has its answer is not asked again, so it holds no connection, and none is refused.
Without -once the log names the limit.
"""

# full: it starts an agent and renders twice
from field import *

agent, folder, COUNT = Agent(role=["-dev"]), temp(), 500
for first in range(0, COUNT, 50):
    agent.put(
        "/v1/txn",
        [{"KV": {"Verb": "set", "Key": f"k/{number}", "Value": "eA=="}} for number in range(first, first + 50)],
    )
write(
    f"{folder}/in.tpl",
    f'{{{{ range loop {COUNT} }}}}{{{{ key (printf "k/%d" .) }}}}{{{{ keyOrDefault (printf "none/%d" .) "y" }}}}{{{{ end }}}}',
)
render = ["template", "-consul-retry=false", "-template", f"{folder}/in.tpl:{folder}/out.txt"]
got = agent.cli(*render, "-once")
check(
    got.returncode == 0 and open(f"{folder}/out.txt").read() == "xy" * COUNT and not got.err,
    "-once writes the file and ends",
    got.err[-400:],
)
got = agent.cli(*render)
check("limits.http_max_conns_per_client" in got.err, "without -once the log names the limit", got.err[-400:])
done()
