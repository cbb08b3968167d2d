"""Public reports about securing a cluster and checking it from scripts, tried on one that `init` and `join` make with IPv6 addresses."""

# full: waits for voters and for failure detection
import glob
from cluster import *
from machines import Machine
from mesh import expect

own_network()


def on_ipv6(which, node, own=None):
    ip(f"address add fd00::{which + 1}/128 dev lo nodad")
    return Machine(which, node, {**SHORT, **(own or {})}, f"fd00::{which + 1}")


def parsed(got):
    try:
        return json.loads(got.out)
    except ValueError:
        return None


first, second, third, worker = (on_ipv6(n, name) for n, name in enumerate(("s1", "s2", "s3", "worker")))
for_servers, for_clients = first.init()
for machine, token in ((second, for_servers), (third, for_servers), (worker, for_clients)):
    check(
        (got := machine.set_up("join", token)).returncode == 0, f"consul 11847: {machine.node} joins over IPv6", got.err
    )
    machine.start()
counted = parsed(worker.cli("status", "-format=json"))["Voters"]
check(
    counted <= first.cli("operator", "raft", "list-peers").out.count(" true"),
    "status counts a new server only when it votes",
    counted,
)
check(
    until(
        lambda: worker.cli("status").returncode == 0 and parsed(worker.cli("status", "-format=json"))["Voters"] == 3, 1
    ),
    "status finds nothing",
    worker.cli("status").out,
)
expect("consul 22225: the servers form the WAN pool", lambda: first.cli("members", "-wan").out.count("alive"), 3)
check(not any("blocked by ACL" in it.output() for it in AGENTS), "consul 3054, 5196: no agent lacks a right")
check("no longer allowed" in first.cli("acl", "bootstrap").err, "consul 5109: nobody bootstraps a second time")

logs = "".join(it.output() for it in (first, second, third))
check(
    re.search(r"Admitted a node .* node=s2 role=server from=[0-9a-f:]+ ", logs),
    "the leader logs each server that gets the CA's key",
    logs,
)
check(
    '"REJECT_REQUEST"' in (got := worker.cli("config", "read", "-kind", "mesh", "-name", "mesh")).out,
    "init makes sidecars reject escaped slashes",
    got.out + got.err,
)
check(
    not any("keep_values" in open(path).read() for path in glob.glob(f"{first.files}/*.hcl")),
    "init keeps no old values of keys",
)

reused = on_ipv6(4, "reused", {"datacenter": "old"})
check(reused.set_up("join", for_clients).returncode == 1, "a file that names another datacenter stops a join")
reused.configure({"client_addr": reused.host}, name="server")
check((got := reused.set_up("join", for_clients)).returncode == 0, "which works when the file is corrected", got.err)

for command in (
    "members",
    "members -detailed",
    "catalog nodes",
    "catalog services -tags",
    "operator raft list-peers",
    "intention list",
    "peering list",
    "session list",
    "locks",
    "health",
    "history",
    "acl token list",
    "acl role list",
    "acl auth-method list",
    "acl binding-rule list",
    "catalog nodes -service=none",
):
    check(
        parsed(got := worker.cli(*command.split(), "-format=json")) is not None,
        f"consul 5904, 7141, serf 97: {command} prints JSON",
        got.out + got.err,
    )
check(
    (got := worker.cli("health", env={"CONSUL_HTTP_TOKEN": ""})).returncode != 0,
    "health does not pass for a token that may read no check",
    got.out + got.err,
)
check(worker.cli("health", "unknown").returncode != 0, "nor for a service without instances")

worker.stop()
check(worker.cli("status").returncode == 1, "etcd 8295, 4740: an agent that is down has an exit code of its own")
worker.start()
check(worker.cli("kv", "put", "a").returncode == 0, "consul 7511: a client agent that has left joins again")
third.stop(signal.SIGKILL)
check(
    any(
        it["Kind"] == "server-down" and "s3" in it["Problem"]
        for it in parsed(worker.cli("status", "-format=json"))["Findings"]
    ),
    "etcd 9531: JSON names a server that is down",
)
second.stop(signal.SIGKILL)
expect(
    "etcd 3624: without a quorum the exit code is that of a critical finding", lambda: first.cli("status").returncode, 3
)
first.stop(signal.SIGKILL)
first.process = subprocess.Popen(first.process.args, stdout=subprocess.DEVNULL)
recovery = re.search(r'agent_recovery = "(.+)"', open(f"{first.files}/praetor-secrets.hcl").read())[1]
expect(
    "the recovery token works at a server that has started alone",
    lambda: first.cli("status", "-token", recovery).returncode,
    3,
)
done()
