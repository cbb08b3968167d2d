"""https://github.com/hashicorp/consul/issues/6209 (open)
JSON written into a .hcl file with one comma missing: `consul validate` said it is valid, and everything after the comma was silently dropped. Expected: it is refused
and the file named, or all of it is in force; a .json file like that is refused.
"""

from field import *
import subprocess

text = '{\n "datacenter": "dc1",\n "dns_config": {\n  "service_ttl": {\n   "*": "7s"\n  }\n  "node_ttl": "9s"\n },\n "node_meta": {"after": "comma"}\n}\n'
folder = temp()
for kind in ("hcl", "json"):
    path = write(f"{folder}/{kind}/test.{kind}", text)
    valid = subprocess.run([BINARY, "validate", path], capture_output=True, text=True)
    said = valid.stdout + valid.stderr
    if valid.returncode:
        check(path in said, f"{kind}: refused, and the file is named", said)
        continue
    a = Agent("-config-dir", f"{folder}/{kind}")
    self = a.get("/v1/agent/self").json
    found = (self["Meta"].get("after"), self["DebugConfig"].get("DNSNodeTTL"))
    check(found == ("comma", "9s"), f"{kind}: taken for valid, so all of it is in force", found)
done()
