"""Flags that are rejected, and texts that scripts read.

Expected: the exit codes and texts of Consul 1.16.4.
"""

import os

from harness.agents import Agent
from harness.files import write_file
from harness.waiting import wait_until

TOKEN = "7b0c51de-44a1-4f0e-9a35-0d6c2f8e1b77"


def test_exit_codes_and_texts_match_consul():
    os.environ["CONSUL_HTTP_TOKEN"] = TOKEN
    agent = Agent(role=("-dev",), config={"acl": {"enabled": True, "tokens": {"initial_management": TOKEN}}})
    wait_until(
        lambda: agent.get("/v1/acl/token/self", headers={"X-Consul-Token": TOKEN}).status == 200,
        "the management token works",
    )
    write_file("./defaults.json", {"Kind": "proxy-defaults", "Config": {"protocol": "http2"}})

    for line, code, text in [
        ("operator usage instances -connect -billable", 1, "Cannot specify both -billable and -connect flags"),
        ("services export -name=ledger -consumer-peers=north,,south", 1, 'Invalid peer ""'),
        ("services export -name=ledger -consumer-partitions=,west", 1, 'Invalid partition ""'),
        ("config write defaults.json", 0, "Config entry written: proxy-defaults/global"),
        (
            "acl binding-rule delete -id=c0ffee",
            1,
            "Error determining binding rule ID: no such rule ID with prefix: c0ffee: ACL not found",
        ),
        ("debug -colour", 1, "Error parsing flags: flag provided but not defined: -colour"),
        # These two have nothing to record over time, and end at once.
        ("debug -capture=members -duration=1h -output=static", 0, "Saved debug archive: static.tar.gz"),
        ("debug -since=2h -output=past", 0, "Saved debug archive: past.tar.gz"),
    ]:
        got = agent.run_cli(*line.split())
        assert got.returncode == code and text in (got.err if code else got.out).splitlines(), (
            f"{line}: {got.err[:300]}"
        )
