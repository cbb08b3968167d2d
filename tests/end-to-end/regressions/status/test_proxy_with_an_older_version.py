"""A sidecar still runs an older executable after the upgrade of its agent. The test plays that sidecar's xDS stream.

Expected: `status` has a note with the proxy and its version, until a current proxy has replaced it.
"""

import socket

from harness.agents import Agent
from harness.mesh import GRPC_PORT, register_sidecar, start_proxy
from harness.waiting import wait_for_value, wait_until
from harness.xds import Envoy


def test_proxy_with_an_older_version():
    def read_status():
        return agent.get("/v1/praetor/status").text

    def list_builds():
        return [it["Build"] for it in agent.get("/v1/praetor/mesh/proxies").json]

    agent = Agent(config=GRPC_PORT)
    proxy = register_sidecar(agent, "web")
    old = Envoy(agent, proxy, program=("praetor", "0.9.0"))
    wait_until(lambda: f"{proxy} (praetor 0.9.0)" in read_status(), "status names the old proxy", show=read_status)

    start_proxy(agent, "-proxy-id", proxy)
    old.connection.shutdown(socket.SHUT_RDWR)
    current = agent.get("/v1/agent/self").json["Config"]["Revision"].replace("-", " ", 1)
    wait_for_value(list_builds, [current], "the new proxy reports its version")
    wait_until(lambda: "proxy-version" not in read_status(), "the note disappears", show=read_status)
