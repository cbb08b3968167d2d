"""https://github.com/hashicorp/consul/pull/3497 , https://github.com/hashicorp/consul/issues/3716 , https://github.com/hashicorp/consul/issues/629
Of several files with a service or check each, only the last counted; node_meta of a file and -node-meta did not add up; an unknown key said nothing of its file. Expected: all
definitions of all files, in both languages.
"""

from field import *

a = Agent(
    "-node-meta",
    "from:flag",
    wait=False,
    config={"service": {"name": "one"}, "check": {"id": "c1", "name": "c1", "ttl": "1h"}, "node_meta": {"file": "1"}},
)
a.stop()
a.configure(
    'service { name = "two" }\nservice { name = "three" }\ncheck = { id = "c2", name = "c2", ttl = "1h" }\nnode_meta { hcl = "2" }\n',
    "hcl",
    "b",
)
a.configure(
    {
        "services": [{"name": "four"}, {"name": "five", "checks": [{"ttl": "1h"}, {"ttl": "2h"}]}],
        "checks": [{"id": "c3", "name": "c3", "ttl": "1h"}],
    },
    name="c",
)
a.configure("not read", "txt", "d")
a.start()
check(
    set(a.get("/v1/agent/services").json) == {"one", "two", "three", "four", "five"},
    "all services",
    list(a.get("/v1/agent/services").json),
)
check(
    {"c1", "c2", "c3", "service:five:1", "service:five:2"} <= set(a.get("/v1/agent/checks").json),
    "all checks",
    list(a.get("/v1/agent/checks").json),
)
meta = a.get("/v1/agent/self").json["Meta"]
check(meta.get("file") == "1" and meta.get("hcl") == "2" and meta.get("from") == "flag", "all of node_meta", meta)
path = write(temp() + "/wrong.json", {"config_dir": "/etc", "datacenter": "dc1"})
result = a.cli("validate", path)
check(
    result.returncode != 0 and "config_dir" in result.out + result.err and path in result.out + result.err,
    "an unknown key is named, with its file",
    (result.out, result.err),
)
done()
