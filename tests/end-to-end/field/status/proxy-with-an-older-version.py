"""A sidecar still runs an older executable after the upgrade of its agent. The test plays that sidecar's xDS stream.
Expected: `status` has a note with the proxy and its version, until a current proxy has replaced it."""

from mesh import *


def status():
    return agent.get("/v1/praetor/status").text


def builds():
    return [it["Build"] for it in agent.get("/v1/praetor/mesh/proxies").json]


agent = Agent(config=GRPC_PORT)
proxy = sidecar(agent, "web")
old = Envoy(agent, proxy, program=("praetor", "0.9.0"))
check(until(lambda: f"{proxy} (praetor 0.9.0)" in status()), "status names the old proxy", status())

run_proxy(agent, "-proxy-id", proxy)
old.connection.shutdown(socket.SHUT_RDWR)
current = agent.get("/v1/agent/self").json["Config"]["Revision"].replace("-", " ", 1)
check(until(lambda: builds() == [current]), "the new proxy reports its version", builds())
check(until(lambda: "proxy-version" not in status()), "the note disappears", status())
done()
