"""A snapshot agent has the permissions that Consul's Helm chart gives it. Expected: `status` warns while no backup succeeds,
and shows the last backup, also after the snapshot agent has released its lock.
"""

# full: it starts an agent with ACLs and two snapshot agents
from acl import *

agent = AclAgent(config=acl_config())
token = agent.token(
    'acl = "write"\nkey "consul-snapshot/lock" { policy = "write" }\nsession_prefix "" { policy = "write" }'
)


def run_until(path, expected, what):
    process = subprocess.Popen(
        [
            BINARY,
            "snapshot",
            "agent",
            f"-http-addr={agent.host}:8500",
            f"-token={header(token)['X-Consul-Token']}",
            f"-local-path={path}",
        ],
        stdout=subprocess.DEVNULL,
    )
    atexit.register(process.kill)
    check(until(lambda: expected in agent.root_cli("status").out), what)
    process.terminate()
    process.wait(WAIT_MAX)


run_until(write(f"{temp()}/file", "") + "/below", "none has succeeded", "status warns about failing backups")
run_until(temp(), "Last backup: 2", "status shows the backup")
status = agent.root_cli("status").out
check("Last backup: 2" in status and "none has succeeded" not in status, "the record outlives the lock", status)
done()
