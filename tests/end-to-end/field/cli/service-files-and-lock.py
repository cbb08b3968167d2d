"""https://github.com/hashicorp/consul/issues/12998 (a file whose checks have IDs) , https://github.com/hashicorp/consul/issues/780 (try a lock once)
Expected: `services register` makes of a file what an agent makes of it; the shortest timeout takes a free lock; an address may lack its host.
"""

from field import *

SERVICES = """
service { name = "twice" check { ttl = "1h" notes = "1" } check { ttl = "1h" notes = "2" } checks { ttl = "1h" notes = "3" } }
service { name = "passing" weights { passing = 5 } meta { a = "1" A = "2" } meta { id = "3" } }
service { name = "warning" weights { warning = 5 } check = [{ ttl = "1h" }] }
service { name = "both" check { ttl = "1h" notes = "1" } checks = [{ ttl = "1h" notes = "2" }] }
service { name = "ids" check { id = "one" ttl = "1h" token = "t" } checks = [{ id = "two" ttl = "1h" }] }
"""
reader, a = Agent(config=SERVICES, suffix="hcl", which=1), Agent()
got = a.cli("services", "register", reader.files)
check(got.returncode == 0, "the file is registered", got.err)
for path in ("/v1/agent/services", "/v1/agent/checks"):
    seen, wanted = ({key: {**it, "Node": ""} for key, it in agent.get(path).json.items()} for agent in (a, reader))
    check(len(wanted) >= 4 and seen == wanted, f"{path} is as at the agent that read the file", (seen, wanted))

for holders in ("1", "2"):
    got = a.cli("lock", "-timeout=1ns", "-n", holders, f"job{holders}", "echo ran")
    check(got.out == "ran\n", f"a free lock for {holders} is taken", got.err)

got = a.cli("members", "-http-addr=")
check(got.returncode == 0, "an empty address is none", got.err)
got = a.cli("members", "-http-addr=:1")
check("dial tcp 127.0.0.1:1" in got.err, "a port alone is on this machine", got.err)
done()
