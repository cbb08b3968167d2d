"""An edit and a deletion are found, shown and undone from the command line, as docs/howto/see-what-changed.md says
(hashicorp/consul#1402).
"""

import re

from harness.agents import Agent


def test_changes_are_shown_and_undone():
    agent = Agent(role=("-dev",))

    def assert_output(command, words, code=0):
        got = agent.run_cli(*command.split())
        assert got.returncode == code and re.search(words, got.out + got.err), f"{command}: {words}"

    def assert_entry(value, flags):
        assert agent.get("/v1/kv/db?raw").text == value and agent.get("/v1/kv/db").json[0]["Flags"] == flags, (
            f"the key holds {value!r}"
        )

    agent.put(f"/v1/kv/db?flags={2**64 - 1}", "host=a\npool=10")
    assert_output("kv restore db", "did not exist", 1)
    agent.put("/v1/kv/db", "host=a\npool=\x1b1")
    edit = agent.get("/v1/kv/db").json[0]["ModifyIndex"]
    agent.request("DELETE", "/v1/kv/db")
    assert_output("kv history db", rf"deleted.*\n{edit} .*updated.*\n.*created.*\nThis history is complete")
    assert_output(f"kv diff -index={edit} db", r" host=a\n-pool=10\n\+pool= 1\n")
    assert_output("kv diff -index=99999 db", "No such change", 1)
    assert_output("kv restore db", "Restored")
    assert_entry("host=a\npool=\x1b1", 0)
    assert_output(f"kv restore -before={edit} db", "Restored")
    assert_entry("host=a\npool=10", 2**64 - 1)
    assert_output("kv history -purge -since=1m db", "cannot be limited", 1)
    assert_output("kv history -purge db", "Purged")
    assert_output(f"kv restore -before={edit} db", "purged", 1)
    agent.put("/v1/kv/vault/core", "sealed")
    assert_output("kv diff vault/core", "are not kept", 1)

    for port, state in ((80, "passing"), (81, "critical")):
        agent.put(
            "/v1/catalog/register",
            {
                "Node": "box",
                "Address": "10.0.0.1",
                "Service": {"Service": "web", "Port": port},
                "Check": {"CheckID": "up", "ServiceID": "web", "Status": state, "Output": "connection\nrefused"},
            },
        )
    assert_output(
        "history -since=10m -service=web -limit=2",
        r"up +box +critical +connection refused\n.*address: :80 -> :81\nFor older events",
    )
    assert_output("history -kind=leader -format=json", '"Action": "elected"')
    assert_output("history -kind=keys", "400 .*kind must be one of", 1)
