"""The keys under `limits` have their effect in a running agent, from its start and after a reload (tests/support/surface/core.tsv)."""

from field import *
import select
import socket

RARE = 0.0001  # calls a second: no token is added while the case runs
statuses = lambda agent, method: {agent.request(method, "/v1/kv/k").status for _ in range(30)}

server = Agent()
server.put("/v1/kv/k", "v")
client = Agent(
    role=(), which=1, wait=False, config={"retry_join": [server.host], "limits": {"rpc_rate": RARE, "rpc_max_burst": 5}}
)
until(lambda: server.node in client.cli("members").out)
check(429 in statuses(client, "GET"), "limits.rpc_rate and limits.rpc_max_burst refuse a client's calls")
client.configure({"retry_join": [server.host], "limits": {"rpc_client_timeout": "1s"}})
client.put("/v1/agent/reload")
check(until(lambda: statuses(client, "GET") == {200}), "a reload removes the rate")
server.process.send_signal(signal.SIGSTOP)
until(lambda: open(f"/proc/{server.process.pid}/stat").read().split()[2] == "T")
answer = client.put("/v1/kv/k", "v")
check(
    answer.status == 500 and "deadline" in answer.text,
    "limits.rpc_client_timeout ends a call that gets no answer",
    answer,
)
client.stop(signal.SIGKILL)
server.stop(signal.SIGKILL)

server = Agent(which=2, config={"limits": {"request_limits": {"mode": "enforcing", "write_rate": RARE}}})
check(503 in statuses(server, "PUT"), "limits.request_limits.write_rate refuses writes")
server.configure({"limits": {"request_limits": {"mode": "enforcing", "read_rate": RARE}}})
server.put("/v1/agent/reload")
check(
    statuses(server, "PUT") == {200} and statuses(server, "GET") & {429, 503},
    "after a reload limits.request_limits.read_rate refuses reads only",
)
server.stop(signal.SIGKILL)

server = Agent(config={"limits": {"rpc_max_conns_per_client": 2, "rpc_handshake_timeout": "1h"}})
silent = [socket.create_connection((server.host, 8300), source_address=(address(1), 0)) for _ in range(5)]
closed = lambda: len(select.select(silent, [], [], 0)[0])
check(until(lambda: closed() == 3), "limits.rpc_max_conns_per_client closes the connections above it", closed())
time.sleep(6)  # The default timeout is 5 s; a slow machine can only hide that it applies.
check(closed() == 3, "limits.rpc_handshake_timeout keeps the others open", closed())
done()
