"""https://github.com/hashicorp/consul/issues/2822 , https://github.com/hashicorp/consul/pull/2998
On a machine with several addresses, RPC and Raft connections came from another address than -bind, and firewalls dropped them.
"""

from cluster import *

servers = group(2)
agent = client(2)
agent.put("/v1/kv/k", "v")
agent.get("/v1/health/service/consul?index=1")
lines = subprocess.run(
    ["ss", "-Htnp", "state", "established", "dport = :8300"], capture_output=True, text=True
).stdout.splitlines()
for it in (*servers, agent):
    sources = {line.split()[2].split(":")[0] for line in lines if f"pid={it.process.pid}," in line}
    check(sources <= {it.host}, f"{it.node} connects from {it.host}", sources)
done()
