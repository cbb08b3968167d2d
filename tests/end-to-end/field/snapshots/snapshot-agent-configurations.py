"""https://github.com/hashicorp/consul/issues/3678 , https://github.com/hashicorp/consul/issues/5629: a block `snapshot_agent` in the agent's folder.
https://github.com/hashicorp/consul/issues/3997: no folder for temporary files.
https://github.com/hashicorp/consul/issues/4369: fewer rights than the job wants; here a token with only the rules of
https://developer.hashicorp.com/consul/docs/secure/acl/token/snapshot-agent .
Expected: the agent starts, and backups are taken and rotated.
"""

# full: it starts an agent with access control and waits for three backups
from field import *

ROOT, NO_TEMP = {"X-Consul-Token": "root"}, {"TMPDIR": "/nonexistent"}
agent = Agent(
    env=NO_TEMP,
    config={
        "snapshot_agent": {"snapshot": {"interval": "1m", "retain": 30}, "local_storage": {"path": "."}},
        "acl": {
            "enabled": True,
            "default_policy": "deny",
            "tokens": {"initial_management": "root", "agent": "root", "default": "root"},
        },
    },
)
rules = 'acl = "write"\nkey "consul-snapshot/lock" { policy = "write" }\nsession_prefix "" { policy = "write" }\nservice "consul-snapshot" { policy = "write" }'
agent.put("/v1/acl/policy", {"Name": "backups", "Rules": rules}, headers=ROOT)
token = agent.put("/v1/acl/token", {"Policies": [{"Name": "backups"}]}, headers=ROOT).json["SecretID"]
folder, log = temp(), os.path.join(temp(), "log")
process = subprocess.Popen(
    [BINARY, "snapshot", "agent", f"-http-addr={agent.host}:8500", f"-token={token}", "-interval=100ms", "-retain=1"],
    cwd=folder,
    env={**os.environ, **NO_TEMP},
    stdout=open(log, "w"),
    stderr=subprocess.STDOUT,
)
atexit.register(process.kill)
seen = set()


def three_were_taken():
    seen.update(name for name in os.listdir(folder) if name.endswith(".snap"))
    return len(seen) >= 3


check(
    until(lambda: three_were_taken() or process.poll() is not None, 0.02) and process.poll() is None,
    "backups are taken",
    open(log).read()[-600:],
)
check(seen and until(lambda: not os.path.exists(f"{folder}/{min(seen)}")), "the oldest is removed")
done()
