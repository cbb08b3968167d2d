"""Checks the formula of docs/howto/size-servers.md: a server with that much memory must reject nothing."""

import contextlib

import msgpack
from clients import *
from memory import keep_connected, register_pod

KIB = 1 / 1024


def connect_like_an_agent(server, n):
    """Opens an RPC connection that has carried two calls, and a gRPC connection. The agent does not gossip."""
    ping = msgpack.pack({"ServiceMethod": "Status.Ping", "Seq": 1}) + msgpack.pack({})
    calls = b"".join(struct.pack(">BBHII", 0, 0, 1, stream, len(ping)) + ping for stream in (1, 3))
    for sent in b"\x04" + calls, b"\x08" + PREFACE + frame(SETTINGS, 0, 0):
        connection = socket.create_connection((server.host, pki.RPC), 30, (f"127.9.{8 + n // 250}.{n % 250 + 1}", 0))
        connection.sendall(sent)
        need(connection.recv(100), "the server closed the connection of an agent")
        yield connection


async def check_formula(keys, agents, queries, proxies):
    """Two transparent proxies share a service, and each may call all services."""
    state = keys * 1.25 * KIB + proxies * 6 * KIB
    clients = agents * 128 * KIB + queries * 24 * KIB + proxies * (180 + proxies // 2 * 7) * KIB
    mib = round(5 * state + 2 * clients + 50)
    server, sidecars = start(0, mib, MANY_CONNECTIONS), [None] * proxies
    need(within(30, lambda: "RootCert" in call(server, "GET", "/v1/connect/ca/roots").text), "the CA did not start")
    entry(server, "proxy-defaults", "global", Config={"protocol": "http"})
    await write_keys(server, "config/", keys, 1024)
    for pod in range(proxies):
        await register_pod(server, pod)
    streams = [asyncio.create_task(keep_connected(server, pod, sidecars)) for pod in range(proxies)]
    need(await eventually(120, lambda: all(it and it.listeners for it in sidecars)), "a proxy lacks its configuration")
    watchers = Watchers(server, pause=5)
    await watchers.open_until_rejected(queries)
    with contextlib.ExitStack() as connections:
        for n in range(agents):
            for connection in connect_like_an_agent(server, n):
                connections.enter_context(connection)
        await asyncio.sleep(3)
        await write_keys(server, "config/", 100, 1024)
        need(await eventually(30, lambda: watchers.succeeded == 2 * queries), f"queries: {watchers}")
        await asyncio.sleep(6)
        need(not rejections(server), "the server has rejected requests")
        usage = gauge(server, "overload_account_usage")
    await cancel(streams)
    return f"{mib} MiB: {usage:.0%} of the account, {resident_mib(server, 'RssAnon')} MiB of anonymous memory"


async def small_cluster():
    return await check_formula(keys=8000, agents=50, queries=1000, proxies=60)


async def large_cluster():
    return await check_formula(keys=60_000, agents=500, queries=6000, proxies=140)


SCENARIOS = [small_cluster, large_cluster]
