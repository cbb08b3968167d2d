"""https://github.com/hashicorp/consul/pull/23898 , https://github.com/hashicorp/consul/pull/23796 , https://github.com/hashicorp/consul/issues/7159 ,
https://github.com/hashicorp/consul/issues/7527 , https://github.com/hashicorp/consul/issues/7668 , https://github.com/hashicorp/consul/issues/11030
A caller without a token sends huge lengths, bodies without end, or opens many connections. Expected: the agent ends each, keeps no memory for it and
serves others; a client above its limit is told so, the log says so too, and its places are free again when it has closed them.
"""

# full: it waits for the timeouts of handshakes.
from acl import *
import socket

LIMIT, MIB = 20, 1 << 20
agent = AclAgent(config={**acl_config(), "limits": {"http_max_conns_per_client": LIMIT, "rpc_handshake_timeout": "2s"}})


def connect(port, sends=b"", source=1):
    connection = socket.create_connection((agent.host, port), WAIT_MAX, (address(source), 0))
    connection.sendall(sends)
    return connection


def ends(connection):
    """Whether the agent closes the connection."""
    try:
        while connection.recv(65536):
            pass
    except ConnectionError:
        pass
    except TimeoutError:
        return False
    return True


def taken(connection, piece):
    """The MiB that the agent takes of a stream of pieces of 1 MiB, 256 at most."""
    for count in range(256):
        try:
            connection.sendall(piece)
        except ConnectionError:
            return count
    return 256


def peak():
    return int(re.search(r"VmHWM:\s*(\d+)", open(f"/proc/{agent.process.pid}/status").read())[1]) // 1024


before = peak()
HEADER = b"\x00\x82\xadServiceMethod\xdb"
check(
    all(taken(connect(8300, HEADER + b"\x7f\xff\xff\xff"), b"a" * MIB) < 64 for _ in range(8)),
    "23898: a method name of 2 GiB is not read",
)
check(ends(connect(8300, HEADER + b"\x00\x00\x01\x00a")), "23898: a header that stops half way loses its connection")
for path in "check/update/c", "check/register", "service/register":
    start = (
        f"PUT /v1/agent/{path} HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n".encode()
        + b'9\r\n{"Name":"\r\n'
    )
    with connect(8500, start) as connection:
        taken(connection, b"100000\r\n" + b"a" * MIB + b"\r\n")
        check(connection.recv(4096).startswith(b"HTTP/1.1 4"), f"23796: a body without end for {path} is refused")
check(peak() - before < 128, "23898, 23796: the agent has held none of that in memory", (before, peak()))

silent = [connect(8300, source=2) for _ in range(150)]
check(
    agent.put("/v1/kv/k", "v", headers=ROOT).status == 200 and all(map(ends, silent)),
    "7159: silent connections to the server port are closed",
)

index = agent.get("/v1/kv/k", headers=ROOT).index
WAIT = f"GET /v1/kv/k?index={index} HTTP/1.1\r\nHost: x\r\nX-Consul-Token: root\r\n\r\n".encode()
ASK = b"GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n"


def all_served():
    """LIMIT connections of one address that were answered and now wait, or None."""
    connections = [connect(8500, ASK, 3) for _ in range(LIMIT)]
    if all(b" 200 " in it.recv(4096) for it in connections):
        for it in connections:
            it.sendall(WAIT)
        return connections


waiting = all_served()
refusals = [connect(8500, ASK, 3).recv(4096) for _ in range(50)]
check(all(b" 429 " in it for it in refusals), "7527: each connection above the limit gets status 429", set(refusals))
check(agent.get("/v1/status/leader").status == 200, "7159: another address is served")
check(
    until(
        lambda: re.search(
            f"{address(3)}.*http_max_conns_per_client|http_max_conns_per_client.*{address(3)}", agent.output()
        )
    ),
    "7668: the log names the client and the limit",
    agent.output()[-600:],
)
for it in waiting:
    it.close()
check(until(all_served), "11030: neither refused nor abandoned connections keep a place")
done()
