"""The agent's config directory has a block `snapshot_agent` (#3678, #5629), and there is no directory for temporary
files (#3997). The snapshot agent's token has only the documented permissions (#4369).

Expected: the agent starts, and backups are taken and rotated.

https://github.com/hashicorp/consul/issues/3678
https://github.com/hashicorp/consul/issues/5629
https://github.com/hashicorp/consul/issues/3997
https://github.com/hashicorp/consul/issues/4369
https://developer.hashicorp.com/consul/docs/secure/acl/token/snapshot-agent
"""

import os

import pytest

from harness.acl import AclAgent, build_acl_config
from harness.files import get_binary, make_directory
from harness.processes import Process
from harness.waiting import wait_until

NO_TEMP = {"TMPDIR": "/nonexistent"}


@pytest.mark.full(reason="it starts an agent with ACLs and waits for three backups")
def test_snapshot_agent_configurations():
    agent = AclAgent(
        env=NO_TEMP,
        config={
            "snapshot_agent": {"snapshot": {"interval": "1m", "retain": 30}, "local_storage": {"path": "."}},
            **build_acl_config({"default": "root"}),
        },
    )
    rules = 'acl = "write"\nkey "consul-snapshot/lock" { policy = "write" }\nsession_prefix "" { policy = "write" }\nservice "consul-snapshot" { policy = "write" }'
    token = agent.create_token(rules)["SecretID"]
    directory = make_directory()
    flags = [f"-http-addr={agent.address}:8500", f"-token={token}", "-interval=100ms", "-retain=1"]
    process = Process("snapshot-agent", [get_binary(), "snapshot", "agent", *flags], cwd=directory, env=NO_TEMP).start()
    seen = set()

    def three_were_taken():
        seen.update(name for name in os.listdir(directory) if name.endswith(".snap"))
        return len(seen) >= 3

    wait_until(three_were_taken, "three backups are taken", pause=0.02)
    assert process.is_running(), "the snapshot agent keeps running"
    wait_until(lambda: not os.path.exists(f"{directory}/{min(seen)}"), "the oldest backup is removed")
