"""Loads under which one client once delayed other clients, cost them their locks, or kept a deleted token."""

import asyncio
import json
import os
import time
import urllib.parse
from time import monotonic as now

from harness.acl import READ_ALL, build_acl_config, build_token_header
from harness.waiting import run_in_background, wait_until
from overload.agents import (
    assert_all_succeed,
    call,
    create_secure_config,
    create_tokens,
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
    call_once,
    cancel,
    write_keys,
)
from overload.decorators import scenario

PATRONI_TIMEOUT = 3.3


async def repeat_read(connection, path, tally, **options):
    """Reads without end, and waits a second after an error."""
    with connection:
        while True:
            if tally.add(await connection.call("GET", path, **options)).status != 200:
                await asyncio.sleep(1)


@scenario
async def test_slow_readers():
    """Three backup jobs need a minute to read 21 MB each. Another program must get its list of 0.7 MB promptly."""
    server, client = start_agent(0, 512, WITH_ACLS), start_agent(1, 200, WITH_ACLS, role=())
    await write_keys(server, "data/", 15_000, 1000)
    assert_all_succeed(lambda n: register_like_nomad(server, "shop", n), range(500))
    token, export = build_token_header(server.create_token(READ_ALL)), "/v1/kv/data/?recurse"

    def list_instances():
        return call_once(client, "GET", "/v1/catalog/service/shop", token=token)

    usual = sorted([(await list_instances()).seconds for _ in range(5)])[2]
    alone = await call_once(client, "GET", export)
    assert alone.status == 200, "a single fast export succeeds"
    exports, lists, jobs = Tally(), Tally(), []
    for _ in range(3):
        jobs.append(asyncio.create_task(repeat_read(Connection(client), export, exports, bytes_per_second=350_000)))
        await asyncio.sleep(3)
    for _ in range(12):
        lists.add(await list_instances())
        await asyncio.sleep(1)
    late = sum(it >= max(3, 10 * usual) for it in lists.seconds)
    print(f"the slowest list took {max(lists.seconds):.2f} s, exports: {exports}")
    assert not lists.failed and late <= 1, f"all lists succeed, and at most one is late: {lists}"


@scenario
async def test_large_requests_between_datacenters():
    """In each of two datacenters, 60 programs read 2 MB from the other datacenter, and 20 write 400 KB to it.

    The servers may reject requests, but must not sit idle while requests wait for each other's memory.
    """
    east = start_agent(0, 512, MANY_CONNECTIONS)
    west = start_agent(1, 512, {**MANY_CONNECTIONS, "datacenter": "dc2", "retry_join_wan": [east.address]}, join=1)
    directions, tally, idle_seconds = [(east, "dc2"), (west, "dc1")], Tally(), 0
    for server, other in directions:
        wait_until(
            lambda: call(server, "GET", f"/v1/catalog/nodes?dc={other}").status == 200,
            f"{server.node} reaches the datacenter {other}",
            pause=0.5,
        )
        await write_keys(server, "data/", 2000, 1000, connections=2)
    end = now() + 20

    async def run_program(server, other, n):
        with Connection(server, source=f"127.9.1.{n % 8 + 1}") as connection:
            while now() < end:
                if n % 4:
                    reply = await connection.call("GET", f"/v1/kv/data/?recurse&dc={other}")
                else:
                    reply = await connection.call("PUT", f"/v1/kv/state/{n % 8}?dc={other}", os.urandom(400_000))
                if tally.add(reply).status != 200:
                    await asyncio.sleep(1)

    programs = asyncio.gather(*[run_program(*it, n) for it in directions for n in range(80)])

    def read_processor_seconds():
        return east.read_processor_seconds() + west.read_processor_seconds()

    while now() < end:
        succeeded, before = tally.succeeded, read_processor_seconds()
        await asyncio.sleep(1)
        idle_seconds += tally.succeeded == succeeded and read_processor_seconds() - before < 0.05
    await programs
    print(f"idle for {idle_seconds} of 20 s, requests: {tally}")
    assert tally.succeeded >= 20 and idle_seconds < 5, "the servers keep serving requests"
    for server in east, west:
        await assert_writable(server, "after the load")


def create_lock_token(server, prefix):
    return build_token_header(
        server.create_token(f'key_prefix "{prefix}" {{ policy = "write" }}\nsession_prefix "" {{ policy = "write" }}')
    )


async def acquire(connection, key, **session):
    """Acquires a lock with a new session, and returns the session's ID."""
    created = await connection.call("PUT", "/v1/session/create", session)
    assert created.status == 200, "the lock holder creates a session"
    id = json.loads(created.body)["ID"]
    acquired = await connection.call("PUT", f"/v1/kv/{key}?acquire={id}")
    assert acquired.body.strip() == b"true", f"the lock holder acquires {key}"
    return id


async def hold_locks(agent, token, count, renewals):
    """Holds locks whose sessions have a TTL of 10 seconds, until the agent exits."""

    async def hold(n):
        await asyncio.sleep(n * 5 / count)
        with Connection(agent, token) as connection:
            session, status = await acquire(connection, f"lock/{n}", TTL="10s"), 200
            while status != 404:
                await asyncio.sleep(5 if status == 200 else 1)
                if not agent.is_running():
                    return
                status = renewals.add(await connection.call("PUT", f"/v1/session/renew/{session}")).status

    await asyncio.gather(*map(hold, range(count)))


@scenario
async def test_locks_beside_large_reads():
    """For 40 seconds, 1,000 programs with a token each read 5 MB through the client agent of 200 lock holders."""
    leader, client = start_servers(512, WITH_ACLS)[0], start_agent(3, 512, WITH_ACLS, role=())
    assert_all_succeed(lambda n: register_like_nomad(leader, f"app{n % 5}", n), range(2000))
    tokens, reads, renewals = create_tokens(leader, 1000, READ_ALL), Tally(), Tally()

    def count_locks():
        response = call(leader, "GET", "/v1/kv/lock/?recurse")
        return sum(bool(it.get("Session")) for it in response.json) if response.status == 200 else 0

    # The holders have their own event loop, so that the readers do not delay the renewals.
    holders = run_in_background(
        lambda: asyncio.run(hold_locks(client, create_lock_token(leader, "lock/"), 200, renewals))
    )
    wait_until(lambda: count_locks() == 200, "the holders acquire all locks", seconds=30, pause=0.5, show=count_locks)
    readers = [
        asyncio.create_task(repeat_read(Connection(client, token), f"/v1/health/state/any?near=host{n}", reads))
        for n, token in enumerate(tokens)
    ]
    await asyncio.sleep(40)
    await cancel(readers)
    await asyncio.sleep(8)
    held = wait_until(count_locks, "the leader lists the locks", seconds=15, pause=0.5)
    assert held == 200, "all locks are still held"
    assert not holders.done(), f"the holders keep renewing their sessions: {holders.exception()!r}"
    late = sum(it >= PATRONI_TIMEOUT for it in renewals.seconds)
    print(f"the slowest renewal took {max(renewals.seconds):.2f} s, reads: {reads}")
    assert late <= len(renewals.seconds) / 100, "99% of the renewals are fast enough for Patroni"
    assert reads.succeeded >= 10, "at least 10 large reads succeed"


async def hold_like_vault(connection, session):
    """Retries status 500 and network errors five times. Returns when Vault would give up its lock."""
    index, retries = 0, 5
    while True:
        reply = await connection.call("GET", f"/v1/kv/vault/lock?consistent&wait=1s&index={index}", timeout=None)
        if reply.status == 200 and session.encode() in reply.body:
            index, retries = reply.index, 5
        elif reply.status in (0, 500) and retries:
            index, retries = 0, retries - 1
            await asyncio.sleep(2)
        else:
            return f"Vault lost its lock: {reply}"


async def hold_like_patroni(connection, session):
    """Retries status 500, network errors and timeouts for 10 seconds. Returns when Patroni would demote its primary."""
    while True:
        await asyncio.sleep(1)
        for request in ("GET", "/v1/kv/patroni/?recurse"), ("PUT", f"/v1/session/renew/{session}"):
            end = now() + 10
            while (reply := await connection.call(*request, timeout=PATRONI_TIMEOUT)).status in (
                0,
                500,
            ) and now() < end:
                await asyncio.sleep(0.5)
            if reply.status != 200 or session.encode() not in reply.body:
                return f"Patroni lost its lock: {reply}"


@scenario
async def test_locks_at_a_full_agent():
    """A program fills the client agent of two lock holders with blocking queries.

    The holders send more requests than the real programs, so that 25 seconds stand for several minutes.
    """
    server, client = start_agent(0, None, WITH_ACLS), start_agent(1, 100, WITH_ACLS, role=())
    await write_keys(server, "config/", 100, 10)
    token = build_token_header(server.create_token(READ_CONFIG))
    vault, patroni = (Connection(client, create_lock_token(server, it)) for it in ("vault/", "patroni/"))
    holders = [
        asyncio.create_task(hold_like_vault(vault, await acquire(vault, "vault/lock"))),
        asyncio.create_task(hold_like_patroni(patroni, await acquire(patroni, "patroni/lock", TTL="15s", Checks=[]))),
    ]
    watchers = Watchers(client, pause=5, token_of=lambda n: token)
    await watchers.open_until_rejected(9000)
    # This wait is meant to time out, because a holder returns only when it has lost its lock.
    lost, _ = await asyncio.wait(holders, timeout=25)
    print(f"queries: {watchers}")
    assert not lost, f"both holders keep their locks: {[it.result() for it in lost]}"
    assert watchers.succeeded >= 1000, "the client agent serves at least 1,000 queries"


@scenario
async def test_deleted_token_under_anonymous_load():
    """Costly requests without a token must not delay the lookup that tells a client agent of a token's deletion."""
    config = {**create_secure_config(), **build_acl_config(token_ttl="5s")}
    server, client = start_agent(0, None, config), start_agent(1, None, config, role=())
    token = server.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "blog"}]})

    def use_token():
        return call(client, "PUT", "/v1/agent/service/register", {"Name": "blog"}, build_token_header(token)).status

    wait_until(lambda: use_token() == 200, "the token works before the load", seconds=40, pause=0.5)
    costly, anonymous = urllib.parse.quote('Node matches "(?i)' + r"[^\\pL]" * 20 + '"'), Tally()

    async def send(n):
        await asyncio.sleep(n / 300)
        with Connection(client, token=None, source=f"127.9.1.{1 + n // 150}") as connection:
            while True:
                reply = anonymous.add(await connection.call("GET", f"/v1/catalog/nodes?filter={costly}+or+Node==n{n}"))
                await asyncio.sleep(0 if reply.status else 1)

    def delete_and_use():
        wait_until(lambda: use_token() == 200, "the token works under the load", seconds=40, pause=0.5)
        assert_all_succeed(lambda id: call(server, "DELETE", f"/v1/acl/token/{id}"), [token["AccessorID"]])
        # After this request, the server no longer recognizes the token.
        call(client, "GET", "/v1/catalog/nodes", token=build_token_header(token))
        deleted = accepted = now()
        while now() < deleted + 40 and (status := use_token()) != 403:
            accepted = now() if status == 200 else accepted
            assert call(client, "GET", "/v1/catalog/nodes").status == 200, "a read with a valid token succeeds"
            time.sleep(0.5)
        return accepted - deleted

    senders = [asyncio.create_task(send(n)) for n in range(3000)]
    await asyncio.sleep(15)
    seconds = await asyncio.to_thread(delete_and_use)
    await cancel(senders)
    print(f"the deleted token worked for {seconds:.0f} s, requests without a token: {anonymous}")
    assert seconds < 12, "the client agent rejects the deleted token soon"
