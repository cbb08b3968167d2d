"""An operator holds the cluster version for a rollback, and releases it again."""

from mesh import *

ENTRY = {"Kind": "service-defaults", "Name": "web", "MaxRequestHeadersKB": 96}
agent = Agent()


def version(*flags):
    result = agent.cli("operator", "cluster-version", *flags)
    return result.out + result.err


must(agent.put("/v1/config", ENTRY))
check('"web" (MaxRequestHeadersKB)' in version("-hold=0"), "a stored field prevents the hold")
check("must be a cluster version" in version("-hold=consul"), "the version must be a number")

must(agent.put("/v1/config", {"Kind": "service-defaults", "Name": "web"}))
check("Cluster version: 0 (held)" in version("-hold=0"), "the version is held")
check("an operator holds" in agent.put("/v1/config", ENTRY).text, "the field is rejected")
check("cluster-version -release" in agent.cli("status").out, "status reports the hold")

check("Cluster version: 0" not in version("-release"), "the version rises")
must(agent.put("/v1/config", ENTRY))
done()
