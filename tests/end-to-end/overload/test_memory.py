"""Loads that once crashed an agent with a memory limit. The agent may reject requests, but it must keep working."""

import asyncio
import contextlib
import functools
import os
import socket
import struct
import uuid
from time import monotonic as now

from harness import msgpack, pki
from harness.mesh import write_config_entry
from harness.stalling_disk import StallingDisk
from harness.waiting import happens_within, run_in_background, wait_until
from overload.agents import (
    assert_all_succeed,
    call,
    create_tokens,
    read_gauge,
    register_like_nomad,
    start_agent,
    start_servers,
)
from overload.clients import (
    MANY_CONNECTIONS,
    READ_CONFIG,
    WITH_ACLS,
    Connection,
    Tally,
    Watchers,
    assert_writable,
    call_with_retries,
    cancel,
    send_all,
    wait_in_thread,
    write_keys,
)
from overload.decorators import scenario
from overload.sidecars import keep_connected, register_pod


def has_applied(server, key):
    """Whether the server has the key in its own state. A server can forward a stale read, so the read is not enough."""
    response, own = call(server, "GET", f"/v1/kv/{key}?stale"), call(server, "GET", "/v1/agent/self")
    return response.status == own.status == 200 and int(own.json["Stats"]["raft"]["applied_index"]) >= response.index


@scenario
async def test_restart_after_large_writes():
    """Terraform saves 40 states of 500 KB, 950 times in all. The servers are killed, so they must replay their logs."""
    servers, values = start_servers(512, MANY_CONNECTIONS), [os.urandom(500_000) for _ in range(7)]
    await send_all(servers[0], (("PUT", f"/v1/kv/terraform/{n % 40}", values[n % 7]) for n in range(950)))
    await assert_writable(servers[0], "after the large writes")
    for it in servers:
        it.kill()
    for it in servers:
        it.start(wait=False)
    wait_until(
        lambda: all(has_applied(it, "probe") for it in servers),
        "each restarted server has the last write",
        seconds=120,
        pause=0.5,
    )


@scenario
async def test_large_response_at_a_small_agent():
    """The health of 2,000 instances has 7.4 MB. Consul's Helm chart gives a client agent 100 MiB."""
    server, client = start_agent(0, None, MANY_CONNECTIONS), start_agent(1, 100, MANY_CONNECTIONS, role=())
    assert_all_succeed(lambda n: register_like_nomad(server, "shop", n), range(2000))
    response = call(client, "GET", "/v1/health/service/shop")
    assert response.status == 200 and len(response.json) == 2000, "the response has all instances"


@scenario
async def test_many_tokens_with_few_queries():
    """400 applications start one after another. Each has its own token, and watches 40 keys."""
    server = start_agent(0, 200, WITH_ACLS)
    await write_keys(server, "config/", 40, 100)
    await write_keys(server, "data/", 2000, 20_000)
    tokens = create_tokens(server, 400, READ_CONFIG)
    watchers = Watchers(server, pause=30, keys=40, token_of=lambda n: tokens[n // 40])
    await watchers.open_until_rejected(16_000, at_once=40, failures_max=500)
    await asyncio.sleep(8)
    assert watchers.succeeded >= 2000, f"the server serves at least 2,000 queries: {watchers}"
    await assert_writable(server, "while the queries are open")
    print(f"queries: {watchers}")


@scenario
async def test_burst_of_queries():
    """A program opens 8,000 blocking queries at once, which is faster than a client agent can measure its heap."""
    server, client = start_agent(0, None, MANY_CONNECTIONS), start_agent(1, 100, MANY_CONNECTIONS, role=())
    await write_keys(server, "config/", 100, 10)
    watchers = Watchers(client, pause=5)
    watchers.open(8000)
    await asyncio.sleep(30)
    assert watchers.succeeded >= 1000, f"the client agent serves at least 1,000 queries: {watchers}"
    await close_queries(watchers)


@scenario
async def test_closing_many_queries():
    """A program with 9,000 blocking queries exits. The server needs memory to close those that it has accepted."""
    server = start_agent(0, 200, MANY_CONNECTIONS)
    await write_keys(server, "config/", 100, 10)
    watchers = Watchers(server, pause=30)
    await watchers.open_until_rejected(9000)
    await asyncio.sleep(3)
    assert watchers.succeeded >= 2000, f"the server serves at least 2,000 queries: {watchers}"
    await close_queries(watchers)


async def close_queries(watchers):
    await assert_writable(watchers.agent, "while the queries are open")
    await cancel(watchers.tasks)
    await asyncio.sleep(5)
    await assert_writable(watchers.agent, "after the queries were closed")
    print(f"queries: {watchers}")


@scenario
async def test_writes_during_a_disk_stall():
    """Applications write 30 KB, 200 times a second, and give up after 5 seconds. The disk stalls for 20 seconds."""
    disk, value, idle, tasks = StallingDisk(), os.urandom(30_000), [], []
    server = disk.run(lambda: start_agent(0, 200, MANY_CONNECTIONS))

    async def put(n, tally):
        connection = idle.pop() if idle else Connection(server)
        tally.add(await connection.call("PUT", f"/v1/kv/app/{n % 100}", value + b"%d" % n, timeout=5))
        idle.append(connection)

    async def write_for(seconds):
        tally, began = Tally(), now()
        for n in range(200 * seconds):
            tasks.append(asyncio.create_task(put(n, tally)))
            await asyncio.sleep(began + n / 200 - now())
        return tally

    before = await write_for(3)
    await asyncio.sleep(2)
    assert before.succeeded, f"writes succeed before the stall: {before}"
    disk.works.clear()
    during = await write_for(20)
    disk.works.set()
    await asyncio.sleep(8)
    assert disk.has_stalled, "the disk has stalled a sync of the server"
    await assert_writable(server, "after the stall")
    print(f"writes during the stall: {during}")


@scenario
async def test_deleting_a_large_prefix():
    """A faulty program has filled the quota with small keys. The operator deletes them beside 4,400 queries."""
    server = start_agent(0, 200, MANY_CONNECTIONS)
    await write_keys(server, "config/", 100, 10)
    await write_keys(server, "faulty/", 262_000, 1, may_fail=True)
    watchers = Watchers(server, pause=5)
    await watchers.open_steadily(4400)
    await asyncio.sleep(5)
    deleted = await call_with_retries(server, "DELETE", "/v1/kv/faulty/?recurse")
    assert deleted.status == 200, "the operator can delete the prefix"
    await asyncio.sleep(5)
    await cancel(watchers.tasks)
    await assert_writable(server, "after the deletion")
    await wait_in_thread(
        lambda: call(server, "GET", "/v1/kv/faulty/?keys").status == 404, "no key with the prefix is left", seconds=30
    )
    print(f"queries: {watchers}")


@scenario
async def test_restore_beside_queries():
    """The operator restores a state of 75% of the quota over an equal state. Each follower has 4,800 queries."""
    leader, *followers = servers = start_servers(200, MANY_CONNECTIONS)
    await write_keys(leader, "config/", 100, 10)
    while read_gauge(leader, "state_size") < 0.75 * read_gauge(leader, "state_quota"):
        await write_keys(leader, f"data/{uuid.uuid4().hex[:8]}/", 500, 1000)
    archive = call(leader, "GET", "/v1/snapshot")
    assert archive.status == 200, "the operator can save a snapshot"
    watchers = [Watchers(it, pause=5) for it in followers]
    await asyncio.gather(*[it.open_steadily(4800) for it in watchers])
    await asyncio.sleep(5)
    restored = await call_with_retries(leader, "PUT", "/v1/snapshot", archive.body)
    assert restored.status == 200, "the operator can restore the snapshot"
    await asyncio.sleep(10)
    await cancel([task for it in watchers for task in it.tasks])
    await assert_writable(leader, "after the restore")
    await wait_in_thread(lambda: all(has_applied(it, "probe") for it in servers), "each server has the last write")
    print(f"queries at one follower: {watchers[0]}")


@scenario
async def test_transparent_proxies():
    """A mesh grows from 180 to 280 sidecars, each with all services as upstreams. Then the server restarts."""
    server = start_agent(0, 200, MANY_CONNECTIONS, env={"DOTNET_PROCESSOR_COUNT": "1"})
    sidecars, tasks = [None] * 280, []
    wait_until(
        lambda: "RootCert" in call(server, "GET", "/v1/connect/ca/roots").text,
        "the CA has a root certificate",
        seconds=30,
        pause=0.5,
    )
    write_config_entry(server, "proxy-defaults", "global", Config={"protocol": "http"})

    def count_served():
        return sum(bool(it and it.listeners) for it in sidecars)

    def has_failed():
        return not server.is_running() or "Insufficient memory" in server.read_log()

    async def add(count):
        pods = range(len(tasks), len(tasks) + count)
        for pod in pods:
            await register_pod(server, pod)
        for pod in pods:
            tasks.append(asyncio.create_task(keep_connected(server, pod, sidecars)))
            await asyncio.sleep(0.05)

    await add(180)
    await wait_in_thread(
        lambda: count_served() == 180, "the server serves 180 sidecars", seconds=240, show=count_served
    )
    assert any(it and len(it.endpoints) > 80 for it in sidecars), "at least one sidecar gets its upstreams"
    end = now() + 130
    while len(tasks) < len(sidecars) and server.is_running() and now() < end:
        await add(2)
        await asyncio.sleep(0.9)
    assert len(tasks) == len(sidecars), "all sidecars are added within 130 seconds"
    assert not await asyncio.to_thread(happens_within, has_failed, seconds=15, pause=0.5), (
        f"the server does not run out of memory with {len(tasks)} sidecars"
    )
    print(f"{count_served()} of {len(tasks)} sidecars are served before the restart")
    server.kill()
    server.start(wait=False)
    assert not await asyncio.to_thread(happens_within, has_failed, seconds=45, pause=0.5), (
        "the server does not run out of memory when the sidecars reconnect"
    )
    assert count_served() >= 110, "the restarted server serves at least 110 sidecars"
    print(f"{count_served()} of {len(tasks)} sidecars are served")


@scenario
async def test_unfinished_rpc_requests():
    """Senders stop in the middle of large requests, on plain and on multiplexed connections, and stay connected."""
    server = start_agent(0, 4096)
    head = msgpack.pack({"ServiceMethod": "KVS.Apply", "Seq": 1})
    request = head + msgpack.pack({"DirEnt": {"Value": bytes(30 << 20)}})

    # A yamux frame that opens a stream, and nearly fills the stream's first window.
    def encode_stream(n):
        return struct.pack(">BBHII", 0, 0, 1, 2 * n + 1, 250_000) + request[:250_000]

    plain, multiplexed = b"\x00" + request[:-1], b"\x04" + b"".join(map(encode_stream, range(100)))

    def read_claimed_mib():
        return int(read_gauge(server, "overload_request_memory")) >> 20

    def read_heap_mib():
        return int(read_gauge(server, "heap_alloc_bytes")) >> 20

    before = read_heap_mib()
    with contextlib.ExitStack() as connections:
        for sent in [plain] * 24 + [multiplexed] * 4:
            connection = connections.enter_context(socket.create_connection((server.address, pki.RPC_PORT)))
            run_in_background(functools.partial(connection.sendall, sent))
        wait_until(lambda: read_claimed_mib() >= 30, "the requests claim memory", seconds=10, pause=0.5)
        wait_until(
            lambda: read_claimed_mib() == 0,
            "the requests release their memory",
            seconds=35,
            pause=0.5,
            show=read_claimed_mib,
        )
        # The agent collects its garbage when it has been idle for some seconds.
        wait_until(
            lambda: read_heap_mib() < before + 64, "the heap shrinks again", seconds=15, pause=0.5, show=read_heap_mib
        )
        await assert_writable(server, "after the requests have expired")
