"""An agent with -dev needs no data directory. Consul then looks for the file acl-bootstrap-reset in its working
directory; the tests of python-consul2 depend on that.

Expected: with the reset index in that file, a further bootstrap succeeds and the file is removed.
"""

import os
import re

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.waiting import wait_until


def test_bootstrap_is_reset_in_dev_mode(monkeypatch):
    monkeypatch.chdir(make_directory())
    agent = Agent(
        "-data-dir=",
        role=("-dev",),
        config={"acl": {"enabled": True, "tokens": {"initial_management": "7b0c51de-44a1-4f0e-9a35-0d6c2f8e1b77"}}},
    )
    index = wait_until(
        lambda: re.search(r"reset index: (\d+)", agent.put("/v1/acl/bootstrap").text),
        "the agent rejects a second bootstrap, and names the reset index",
    )
    write_file("./acl-bootstrap-reset", index[1])
    got = agent.put("/v1/acl/bootstrap")
    assert got.status == 200 and not os.listdir("."), (
        f"the bootstrap succeeds, and the file is removed: {os.listdir('.')}"
    )
