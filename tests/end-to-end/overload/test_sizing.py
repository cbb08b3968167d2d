"""Checks the formula of docs/howto/size-servers.md: a server with that much memory must reject nothing."""

import asyncio
import contextlib
import socket
import struct

from harness import msgpack, pki
from harness.http2 import PREFACE, SETTINGS, encode_frame
from harness.mesh import write_config_entry
from harness.waiting import wait_until
from overload.agents import call, read_gauge, read_rejections, start_agent
from overload.clients import MANY_CONNECTIONS, Watchers, cancel, wait_in_thread, write_keys
from overload.decorators import scenario
from overload.sidecars import keep_connected, register_pod

KIB = 1 / 1024


def connect_like_an_agent(server, n):
    """Opens an RPC connection that has carried two calls, and a gRPC connection. The agent does not gossip."""
    ping = msgpack.pack({"ServiceMethod": "Status.Ping", "Seq": 1}) + msgpack.pack({})
    calls = b"".join(struct.pack(">BBHII", 0, 0, 1, stream, len(ping)) + ping for stream in (1, 3))
    for sent in b"\x04" + calls, b"\x08" + PREFACE + encode_frame(SETTINGS, 0, 0):
        connection = socket.create_connection(
            (server.address, pki.RPC_PORT), 30, (f"127.9.{8 + n // 250}.{n % 250 + 1}", 0)
        )
        connection.sendall(sent)
        assert connection.recv(100), "the server keeps the connection of an agent open"
        yield connection


async def check_formula(keys, agents, queries, proxies):
    """Two transparent proxies share a service, and each may call all services."""
    state = keys * 1.25 * KIB + proxies * 6 * KIB
    clients = agents * 128 * KIB + queries * 24 * KIB + proxies * (180 + proxies // 2 * 7) * KIB
    mib = round(5 * state + 2 * clients + 50)
    server, sidecars = start_agent(0, mib, MANY_CONNECTIONS), [None] * proxies
    wait_until(
        lambda: "RootCert" in call(server, "GET", "/v1/connect/ca/roots").text,
        "the CA has a root certificate",
        seconds=30,
        pause=0.5,
    )
    write_config_entry(server, "proxy-defaults", "global", Config={"protocol": "http"})
    await write_keys(server, "config/", keys, 1024)
    for pod in range(proxies):
        await register_pod(server, pod)
    streams = [asyncio.create_task(keep_connected(server, pod, sidecars)) for pod in range(proxies)]
    await wait_in_thread(
        lambda: all(it and it.listeners for it in sidecars), "each proxy gets its configuration", seconds=120
    )
    watchers = Watchers(server, pause=5)
    await watchers.open_until_rejected(queries)
    with contextlib.ExitStack() as connections:
        for n in range(agents):
            for connection in connect_like_an_agent(server, n):
                connections.enter_context(connection)
        await asyncio.sleep(3)
        await write_keys(server, "config/", 100, 1024)
        await wait_in_thread(
            lambda: watchers.succeeded == 2 * queries, "the change wakes all queries", seconds=30, show=lambda: watchers
        )
        await asyncio.sleep(6)
        assert not read_rejections(server), "the server rejects no request"
        usage = read_gauge(server, "overload_account_usage")
    await cancel(streams)
    print(f"{mib} MiB: {usage:.0%} of the account, {server.read_memory_mib('RssAnon'):.0f} MiB of anonymous memory")


@scenario
async def test_small_cluster():
    await check_formula(keys=8000, agents=50, queries=1000, proxies=60)


@scenario
async def test_large_cluster():
    await check_formula(keys=60_000, agents=500, queries=6000, proxies=140)
