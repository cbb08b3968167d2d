"""A cluster rotates its gossip key, and then loses all servers. One backup and the recovery key rebuild it, and the old client agent works again."""

# full: it builds a cluster of three servers twice, and waits for gossip to detect their loss.
import glob

from machines import *


def must(agent, *command, **more):
    check((got := agent.cli(*command, **more)).returncode == 0, " ".join(command), got.out + got.err)
    return got.out


def join(machine, token):
    check((got := machine.set_up("join", "-", input=token)).returncode == 0, f"{machine.node} joins", got.err) or done()
    machine.start()
    return machine


def keys_of(machine):
    return json.load(open(f"{machine.data}/serf/local.keyring"))


def await_voters(server):
    check(until(lambda: server.get("/v1/status/peers").text.count(":8300") == 3), "three servers vote")


def rejected(backup, key, words, machine=None):
    machine = machine or Machine(5, "spare")
    got = machine.set_up("init", "-restore", backup, input=key)
    check(got.returncode == 1 and words in got.err, f"the restore fails with: {words}", got.out + got.err)
    left = [it for folder in (machine.files, machine.data) for _, _, names in os.walk(folder) for it in names]
    check([it for it in left if not it.endswith("lock")] == ["server.json"], "and leaves no file", left)


def check_client(value):
    old = {"X-Consul-Token": old_token}
    check(
        until(lambda: client.put("/v1/kv/new", value, headers=old).status == 200),
        "an old token writes through the old client agent",
        client.output()[-1500:],
    )
    check(client.get("/v1/kv/old?raw", headers=old).text == "kept", "the old data is there")
    check(until(lambda: client.short("web.service.consul") == [client.host]), "DNS finds the client's service")
    check(servers[0].manage("GET", "/v1/connect/ca/roots")["ActiveRootID"] == root, "the mesh has its old CA")


first = Machine(0, "s1")
for_servers, for_clients = first.init()
key = re.search(r"praetor-recovery1\S+", first.printed)[0]
servers = [first, join(Machine(1, "s2"), for_servers), join(Machine(2, "s3"), for_servers)]
client = join(Machine(3, "c1", {"retry_interval": "1s", "leave_on_terminate": False}), for_clients)
old_token = first.token('key_prefix "" { policy = "write" }')["SecretID"]
must(client, "services", "add", "web", "-port", "8080")
must(client, "kv", "put", "old", "kept")
root = first.manage("GET", "/v1/connect/ca/roots")["ActiveRootID"]
await_voters(first)
first.manage("POST", "/v1/operator/raft/transfer-leader")

backups = temp()
must(client, "settings", "backups", "-retain", "1", backups)
before = until(lambda: glob.glob(f"{backups}/*.identity"))
initial = keys_of(client)
must(client, "keyring", "-rotate")
rotated = keys_of(client)
check(len(rotated) == 1 and rotated != initial, "the rotation leaves one new key")
check(until(lambda: not os.path.exists(before[0])), "the rotation triggers a backup, which replaces the old backup")

for agent in (client, first):
    until(lambda: os.path.exists(f"{agent.data}/known-servers"))
    agent.stop(signal.SIGKILL)
    shutil.rmtree(f"{agent.data}/serf")
    agent.start()
    check(keys_of(agent) == rotated, f"{agent.node} fetches the key that it has lost", agent.output()[-900:])

# A new location gets a backup at once, which certainly follows the last step of the rotation.
backups = temp()
must(client, "settings", "backups", "-retain", "1", backups)
backup = until(lambda: glob.glob(f"{backups}/*.identity"))[0].removesuffix(".identity")
stored = sorted(os.listdir(backups))
for server in servers[:2]:
    server.stop(signal.SIGKILL)
rejected(backup, key, "still responds: s3")
servers[2].stop(signal.SIGKILL)

rejected(backup, re.sub("[0-9a-f]{64}", "5" * 64, key), "needs another recovery key")
copy = shutil.copy(backup, temp())
rejected(copy, key, ".identity failed")
shutil.copy(f"{backup}.identity", f"{copy}.identity")
os.truncate(copy, 1000)
rejected(copy, key, "the snapshot is damaged")
rejected(backup, key, "Another node in the backup has the name c1", Machine(5, "c1"))

# The first server has an old name and address, and its own plan, which would delete the only backup.
first = Machine(0, "s1", {"backups": {"local_path": backups, "retain": 1}})
used_up = for_servers
for_servers, _ = first.init("-restore", backup, input=key)
got = Machine(5, "intruder").set_up("join", "-", input=used_up)
check("expired or was revoked" in got.err, "a used-up join token for servers stays useless", got.out + got.err)
servers = [first, join(Machine(1, "s2"), for_servers), join(Machine(4, "s4"), for_servers)]
await_voters(first)
check(keys_of(first) == rotated, "the new servers have the rotated key")
check_client("restored")

for agent in (*servers, client):
    agent.stop(signal.SIGKILL)
for agent in (*servers, client):
    agent.start(wait=agent is client)
check_client("restarted")

check("Backups are paused" in (got := first.cli("status").out), "status warns of the pause", got)
check(sorted(os.listdir(backups)) == stored, "no backup was written or deleted", os.listdir(backups))
must(first, "settings", "backups", "-resume")
check(until(lambda: not os.path.exists(backup)), "the backups resume")
check("Backups are paused" not in first.cli("status").out, "and the warning disappears")
rejected(max(glob.glob(f"{backups}/*.snap")), key, "still responds: s1")

before = max(glob.glob(f"{backups}/*.snap"))
must(client, "connect", "ca", "rotate")
check(until(lambda: not os.path.exists(before)), "a rotation of the CA triggers a backup")

before = max(glob.glob(f"{backups}/*.snap"))
replaced = re.search(r"praetor-recovery1\S+", must(client, "settings", "recovery-key"))[0]
check(until(lambda: not os.path.exists(before)), "a new recovery key triggers a backup")
rejected(max(glob.glob(f"{backups}/*.snap")), replaced, "still responds: s1")
done()
