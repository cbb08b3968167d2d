"""Reports about saving and restoring snapshots. The numbers are those of https://github.com/hashicorp/consul/issues/."""

# full: it waits for elections, or for gossip to detect failures.
from cluster import *

servers = group(env={"TMPDIR": "/nonexistent"})
agent = client(3)
agent.put("/v1/agent/service/register", {"Name": "web", "ID": "old"})
for n in range(40):
    agent.put(f"/v1/kv/big/{n}", os.urandom(200_000))
agent.put("/v1/kv/k", "before")
file = os.path.join(temp(), "a.snap")
got = [it() for it in [background(lambda n=n: agent.cli("snapshot", "save", f"{file}{n}")) for n in range(4)]]
check(
    all(it.returncode == 0 for it in got),
    "6893, 3997, 12078: four saves at once through a client agent, without TMPDIR",
    [it.err for it in got],
)
check(agent.cli("snapshot", "save", file).returncode == 0, "one more")
agent.put("/v1/kv/k", "after")
agent.put("/v1/agent/service/register", {"Name": "web", "ID": "new"})
agent.put("/v1/catalog/register", {"Node": "ext", "Address": "10.0.0.1", "Service": {"Service": "db"}})
cut_off = open(file, "rb").read()[:-200_000]
got = agent.put("/v1/snapshot", cut_off)
check(got.status == 500 and agent.get("/v1/kv/k?raw").text == "after", "2675: a failed restore keeps the state", got)
got = agent.cli("snapshot", "restore", file)
check(got.returncode == 0, "restored", got)
check(until(lambda: all(it.get("/v1/kv/k?raw&stale").text == "before" for it in servers)), "all servers have it")
agent.put("/v1/kv/k", "later")
until(lambda: servers[0].get("/v1/kv/k?raw&stale").text == "later")
same = lambda: {(it.get(path).index, it.get(path).text) for it in servers}
for path in (
    "/v1/health/service/web?stale",
    "/v1/catalog/services?stale",
    "/v1/health/service/db?stale",
    "/v1/kv/?keys&stale",
):
    check(until(lambda: len(same()) == 1), f"7939: all servers have one index for {path}", same())
for it in servers[1:]:
    it.stop(signal.SIGKILL)
last = servers[0]
until(lambda: ask(last, "/v1/status/leader") == "")
got = last.cli("snapshot", "save", "-stale", file)
check(got.returncode == 0, "2583: -stale saves without a leader", got)
last.stop(signal.SIGKILL)
write(
    f"{last.data}/raft/peers.json",
    [{"id": open(f"{last.data}/node-id").read().strip(), "address": last.host + ":8300"}],
)
last.start()
got = last.cli("snapshot", "save", file)
check(
    got.returncode == 0 and last.get("/v1/kv/k?raw").text == "later",
    "6669: a save works after a recovery by peers.json",
    got,
)
left = [name for _, folders, files in os.walk(last.data) for name in folders + files if "tmp" in name]
check(not left, "3913: no temporary files stay", left)
check(until(lambda: agent.put("/v1/kv/k", "v").status == 200), "the client agent goes on")
done()
