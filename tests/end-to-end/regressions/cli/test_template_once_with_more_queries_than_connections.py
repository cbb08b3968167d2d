"""A template has more queries than the agent takes connections from one address. Its reporter says that -once works
all the same.

Expected: with -once a query that has its response is not asked again, so it holds no connection, and none is
rejected. Without -once the log names the limit.

https://github.com/hashicorp/consul-template/issues/1346
https://github.com/hashicorp/consul-template/issues/830
"""

import pytest

from harness.agents import Agent
from harness.files import make_directory, write_file


@pytest.mark.full(reason="it starts an agent and renders twice")
def test_template_once_with_more_queries_than_connections():
    agent, directory, count = Agent(role=["-dev"]), make_directory(), 500
    for first in range(0, count, 50):
        agent.put(
            "/v1/txn",
            [{"KV": {"Verb": "set", "Key": f"k/{number}", "Value": "eA=="}} for number in range(first, first + 50)],
        )
    write_file(
        f"{directory}/in.tpl",
        f'{{{{ range loop {count} }}}}{{{{ key (printf "k/%d" .) }}}}{{{{ keyOrDefault (printf "none/%d" .) "y" }}}}{{{{ end }}}}',
    )
    render = ["template", "-consul-retry=false", "-template", f"{directory}/in.tpl:{directory}/out.txt"]
    got = agent.run_cli(*render, "-once")
    assert got.returncode == 0 and open(f"{directory}/out.txt").read() == "xy" * count and not got.err, (
        f"-once writes the file and ends: {got.err[-400:]}"
    )
    got = agent.run_cli(*render)
    assert "limits.http_max_conns_per_client" in got.err, f"without -once the log names the limit: {got.err[-400:]}"
