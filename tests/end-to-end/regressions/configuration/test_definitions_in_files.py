"""Of several files with a service or check each, only the last counted; node_meta of a file and -node-meta did not
add up; an unknown key said nothing of its file.

Expected: all definitions of all files, in both languages.

https://github.com/hashicorp/consul/pull/3497
https://github.com/hashicorp/consul/issues/3716
https://github.com/hashicorp/consul/issues/629
"""

from harness.agents import Agent
from harness.files import make_directory, write_file


def test_definitions_in_files():
    agent = Agent(
        "-node-meta",
        "from:flag",
        wait=False,
        config={
            "service": {"name": "one"},
            "check": {"id": "c1", "name": "c1", "ttl": "1h"},
            "node_meta": {"file": "1"},
        },
    )
    agent.stop()
    agent.configure(
        'service { name = "two" }\nservice { name = "three" }\ncheck = { id = "c2", name = "c2", ttl = "1h" }\nnode_meta { hcl = "2" }\n',
        "hcl",
        "b",
    )
    agent.configure(
        {
            "services": [{"name": "four"}, {"name": "five", "checks": [{"ttl": "1h"}, {"ttl": "2h"}]}],
            "checks": [{"id": "c3", "name": "c3", "ttl": "1h"}],
        },
        name="c",
    )
    agent.configure("not read", "txt", "d")
    agent.start()
    assert set(agent.get("/v1/agent/services").json) == {"one", "two", "three", "four", "five"}, (
        f"the agent loads the services of all files: {list(agent.get('/v1/agent/services').json)}"
    )
    assert {"c1", "c2", "c3", "service:five:1", "service:five:2"} <= set(agent.get("/v1/agent/checks").json), (
        f"the agent loads the checks of all files: {list(agent.get('/v1/agent/checks').json)}"
    )
    meta = agent.get("/v1/agent/self").json["Meta"]
    assert meta.get("file") == "1" and meta.get("hcl") == "2" and meta.get("from") == "flag", (
        "node_meta is merged from all files and the flag"
    )
    path = write_file(make_directory() + "/wrong.json", {"config_dir": "/etc", "datacenter": "dc1"})
    result = agent.run_cli("validate", path)
    assert result.returncode != 0 and "config_dir" in result.out + result.err and path in result.out + result.err, (
        "an unknown key is named, with its file"
    )
