"""Under default deny, a server has no agent token, then an unknown one, and then a good one. Expected: the status warns until the last."""

from acl import *

agent = AclAgent(config=acl_config({"agent": ""}))
warns = lambda: any(
    "no working agent token" in it["Problem"] for it in agent.manage("GET", "/v1/praetor/status")["Findings"]
)
check(warns(), "status names a server without a token")
agent.root_cli("acl", "set-agent-token", "agent", "unknown")
check(warns(), "status names a server with an unknown token")
agent.root_cli("acl", "set-agent-token", "agent", "root")
check(not warns(), "the finding is gone with a working token")
done()
