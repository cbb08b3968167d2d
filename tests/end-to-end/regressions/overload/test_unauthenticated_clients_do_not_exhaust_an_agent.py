"""A client without a token sends huge lengths, bodies without end, or opens many connections.

Expected: the agent ends each, keeps no memory for it and serves others; a client above its limit is told so, the log
says so too, and its places are free again when it has closed them.

https://github.com/hashicorp/consul/pull/23898
https://github.com/hashicorp/consul/pull/23796
https://github.com/hashicorp/consul/issues/7159
https://github.com/hashicorp/consul/issues/7527
https://github.com/hashicorp/consul/issues/7668
https://github.com/hashicorp/consul/issues/11030
"""

import re
import socket

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config
from harness.hosts import get_address
from harness.waiting import WAIT_SECONDS, wait_until

LIMIT, MIB = 20, 1 << 20


def is_closed_by_agent(connection):
    """Whether the agent closes the connection."""
    try:
        while connection.recv(65536):
            pass
    except ConnectionError:
        pass
    except TimeoutError:
        return False
    return True


def send_until_closed(connection, piece):
    """The MiB that the agent takes of a stream of pieces of 1 MiB, 256 at most."""
    for count in range(256):
        try:
            connection.sendall(piece)
        except ConnectionError:
            return count
    return 256


HEADER = b"\x00\x82\xadServiceMethod\xdb"
REQUEST = b"GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n"


@pytest.mark.full(reason="it waits for the timeouts of handshakes")
def test_unauthenticated_clients_do_not_exhaust_an_agent():
    agent = AclAgent(
        config={**build_acl_config(), "limits": {"http_max_conns_per_client": LIMIT, "rpc_handshake_timeout": "2s"}}
    )

    def connect(port, sends=b"", source=1):
        connection = socket.create_connection((agent.address, port), WAIT_SECONDS, (get_address(source), 0))
        connection.sendall(sends)
        return connection

    before = agent.read_memory_mib("VmHWM")
    assert all(send_until_closed(connect(8300, HEADER + b"\x7f\xff\xff\xff"), b"a" * MIB) < 64 for _ in range(8)), (
        "#23898: a method name of 2 GiB is not read"
    )
    assert is_closed_by_agent(connect(8300, HEADER + b"\x00\x00\x01\x00a")), (
        "#23898: a header that stops half way loses its connection"
    )
    for path in "check/update/c", "check/register", "service/register":
        start = (
            f"PUT /v1/agent/{path} HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n".encode()
            + b'9\r\n{"Name":"\r\n'
        )
        with connect(8500, start) as connection:
            send_until_closed(connection, b"100000\r\n" + b"a" * MIB + b"\r\n")
            assert connection.recv(4096).startswith(b"HTTP/1.1 4"), f"#23796: a body without end for {path} is rejected"
    assert agent.read_memory_mib("VmHWM") - before < 128, (
        "#23898, #23796: the agent has kept none of these requests in memory"
    )

    silent = [connect(8300, source=2) for _ in range(150)]
    assert agent.put("/v1/kv/k", "v", headers=ROOT).status == 200 and all(map(is_closed_by_agent, silent)), (
        "#7159: silent connections to the server port are closed"
    )

    index = agent.get("/v1/kv/k", headers=ROOT).index
    blocking_query = f"GET /v1/kv/k?index={index} HTTP/1.1\r\nHost: x\r\nX-Consul-Token: root\r\n\r\n".encode()

    def try_fill_limit():
        """LIMIT connections of one address that got a response and now wait, or None."""
        connections = [connect(8500, REQUEST, 3) for _ in range(LIMIT)]
        if all(b" 200 " in it.recv(4096) for it in connections):
            for it in connections:
                it.sendall(blocking_query)
            return connections

    waiting = try_fill_limit()
    rejections = [connect(8500, REQUEST, 3).recv(4096) for _ in range(50)]
    assert all(b" 429 " in it for it in rejections), (
        f"#7527: each connection above the limit gets status 429: {set(rejections)}"
    )
    assert agent.get("/v1/status/leader").status == 200, "#7159: another address is served"
    wait_until(
        lambda: re.search(
            f"{get_address(3)}.*http_max_conns_per_client|http_max_conns_per_client.*{get_address(3)}", agent.read_log()
        ),
        "#7668: the log names the client and the limit",
    )
    for it in waiting:
        it.close()
    wait_until(try_fill_limit, "#11030: neither rejected nor abandoned connections keep a place")
