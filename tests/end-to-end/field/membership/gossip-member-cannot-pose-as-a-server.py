"""A member of the gossip pool, which needs no certificate, repeats the node ID of each server; another one announces a new server and relays
its port to a real follower. Expected: the real servers keep their leader and take writes, and the relay never gets a vote.
"""

# full: it starts three servers and four members of Serf, and waits for several rounds of autopilot.
import socket

from cluster import *

servers = group(config={"autopilot": {"server_stabilization_time": "1s"}})
head = leader(servers)
follower = next(it for it in servers if it is not head)


def pose(which, node_id):
    tags = {"role": "consul", "dc": "dc1", "id": node_id, "port": "8300", "build": "0.8.0"}
    member = subprocess.Popen(
        [
            "serf",
            "agent",
            "-node",
            f"a{which}",
            "-bind",
            f"{address(which)}:8301",
            "-rpc-addr",
            f"{address(which)}:7373",
            "-join",
            f"{head.host}:8301",
            *(f"-tag={key}={value}" for key, value in tags.items()),
        ],
        stdout=subprocess.DEVNULL,
    )
    atexit.register(member.kill)
    check(until(lambda: members(head).get(f"a{which}") == 1), f"a{which} is a member")


def copy(source, target):
    while data := source.recv(65536):
        target.sendall(data)
    target.close()


def relay(listener):
    while True:
        caller, callee = listener.accept()[0], socket.create_connection((follower.host, 8300))
        background(lambda ends=(caller, callee): copy(*ends))
        background(lambda ends=(callee, caller): copy(*ends))


for n, peer in enumerate(peers(head)):
    pose(10 + n, peer["ID"])
check(all(until(lambda: writes(it)) for it in servers), "each server takes writes beside its twin")
check(sorted(it["Node"] for it in peers(head)) == ["n0", "n1", "n2"], "the group shows the real servers", peers(head))

background(lambda port=socket.create_server((address(20), 8300)): relay(port))
pose(20, "00000000-0000-4000-8000-000000000020")
check(
    until(lambda: "at that address has the ID" in head.output()),
    "the leader says that another server answers",
    head.output()[-2000:],
)
# Three rounds of autopilot, of which one would be enough for a vote. Nothing marks their end.
time.sleep(6)
check(voters(head) == sorted(it.host for it in servers), "the relay has no vote", peers(head))
done()
