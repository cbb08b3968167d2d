"""Under default deny, a server has no agent token, then an unknown one, and then a good one.

Expected: the status warns until the last.
"""

from harness.acl import AclAgent, build_acl_config


def test_server_without_an_agent_token():
    agent = AclAgent(config=build_acl_config({"agent": ""}))

    def warns():
        return any(
            "no working agent token" in it["Problem"] for it in agent.manage("GET", "/v1/praetor/status")["Findings"]
        )

    assert warns(), "status names a server without a token"
    agent.run_root_cli("acl", "set-agent-token", "agent", "unknown")
    assert warns(), "status names a server with an unknown token"
    agent.run_root_cli("acl", "set-agent-token", "agent", "root")
    assert not warns(), "the finding is gone with a working token"
