"""JSON written into a .hcl file with one comma missing: `consul validate` said it is valid, and everything after the
comma was silently dropped.

Expected: it is rejected and the file named, or all of it is in force; a .json file like that is rejected.

https://github.com/hashicorp/consul/issues/6209 (open)
"""

import subprocess

from harness.agents import Agent
from harness.files import get_binary, make_directory, write_file


def test_hcl_with_a_missing_comma():
    text = '{\n "datacenter": "dc1",\n "dns_config": {\n  "service_ttl": {\n   "*": "7s"\n  }\n  "node_ttl": "9s"\n },\n "node_meta": {"after": "comma"}\n}\n'
    directory = make_directory()
    for kind in ("hcl", "json"):
        path = write_file(f"{directory}/{kind}/test.{kind}", text)
        valid = subprocess.run([get_binary(), "validate", path], capture_output=True, text=True)
        said = valid.stdout + valid.stderr
        if valid.returncode:
            assert path in said, f"the error names the .{kind} file"
            continue
        agent = Agent("-config-dir", f"{directory}/{kind}")
        details = agent.get("/v1/agent/self").json
        found = (details["Meta"].get("after"), details["DebugConfig"].get("DNSNodeTTL"))
        assert found == ("comma", "9s"), f"all of the accepted .{kind} file takes effect"
