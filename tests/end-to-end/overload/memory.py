"""Loads that once crashed an agent with a memory limit. The agent may reject requests, but it must keep working."""

import contextlib

import msgpack
from clients import *
from stalling_disk import StallingDisk


def has_applied(server, key):
    """Whether the server has the key in its own state. A server can forward a stale read, so the read is not enough."""
    got, own = call(server, "GET", f"/v1/kv/{key}?stale"), call(server, "GET", "/v1/agent/self")
    return got.status == own.status == 200 and int(own.json["Stats"]["raft"]["applied_index"]) >= got.index


async def restart_after_large_writes():
    """Terraform saves 40 states of 500 KB, 950 times in all. The servers are killed, so they must replay their logs."""
    servers, values = start_servers(512, MANY_CONNECTIONS), [os.urandom(500_000) for _ in range(7)]
    await send_all(servers[0], (("PUT", f"/v1/kv/terraform/{n % 40}", values[n % 7]) for n in range(950)))
    await need_write(servers[0], "after the large writes")
    for it in servers:
        it.stop(signal.SIGKILL)
    for it in servers:
        it.start(wait=False)
    need(within(120, lambda: all(has_applied(it, "probe") for it in servers)), "a server lacks the last write")


async def large_response_at_a_small_agent():
    """The health of 2,000 instances has 7.4 MB. Consul's Helm chart gives a client agent 100 MiB."""
    server, local = start(0, None, MANY_CONNECTIONS), start(1, 100, MANY_CONNECTIONS, role=())
    all_succeed(lambda n: register_like_nomad(server, "shop", n), range(2000))
    got = call(local, "GET", "/v1/health/service/shop")
    need(got.status == 200 and len(got.json) == 2000, got)


async def many_tokens_with_few_queries():
    """400 applications start one after another. Each has its own token, and watches 40 keys."""
    server = start(0, 200, WITH_ACLS)
    await write_keys(server, "config/", 40, 100)
    await write_keys(server, "data/", 2000, 20_000)
    tokens = create_tokens(server, 400, READ_CONFIG)
    watchers = Watchers(server, pause=30, keys=40, token_of=lambda n: tokens[n // 40])
    await watchers.open_until_rejected(16_000, at_once=40, failures_max=500)
    await asyncio.sleep(8)
    need(watchers.succeeded >= 2000, f"fewer than 2,000 queries were served: {watchers}")
    await need_write(server, "while the queries are open")
    return f"queries: {watchers}"


async def burst_of_queries():
    """A program opens 8,000 blocking queries at once, which is faster than a client agent can measure its heap."""
    server, local = start(0, None, MANY_CONNECTIONS), start(1, 100, MANY_CONNECTIONS, role=())
    await write_keys(server, "config/", 100, 10)
    watchers = Watchers(local, pause=5)
    watchers.open(8000)
    await asyncio.sleep(30)
    need(watchers.succeeded >= 1000, f"fewer than 1,000 queries were served: {watchers}")
    return await close_queries(watchers)


async def closing_many_queries():
    """A program with 9,000 blocking queries exits. The server needs memory to close those that it has accepted."""
    server = start(0, 200, MANY_CONNECTIONS)
    await write_keys(server, "config/", 100, 10)
    watchers = Watchers(server, pause=30)
    await watchers.open_until_rejected(9000)
    await asyncio.sleep(3)
    need(watchers.succeeded >= 2000, f"fewer than 2,000 queries were served: {watchers}")
    return await close_queries(watchers)


async def close_queries(watchers):
    await need_write(watchers.agent, "while the queries are open")
    await cancel(watchers.tasks)
    await asyncio.sleep(5)
    await need_write(watchers.agent, "after the queries were closed")
    return f"queries: {watchers}"


async def writes_during_a_disk_stall():
    """Applications write 30 KB, 200 times a second, and give up after 5 seconds. The disk stalls for 20 seconds."""
    disk, value, idle, tasks = StallingDisk(), os.urandom(30_000), [], []
    server = disk.run(lambda: start(0, 200, MANY_CONNECTIONS))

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
    need(before.succeeded, f"no write succeeded before the stall: {before}")
    disk.works.clear()
    during = await write_for(20)
    disk.works.set()
    await asyncio.sleep(8)
    need(disk.has_stalled, "the disk did not stall")
    await need_write(server, "after the stall")
    return f"writes during the stall: {during}"


async def deleting_a_large_prefix():
    """A faulty program has filled the quota with small keys. The operator deletes them beside 4,400 queries."""
    server = start(0, 200, MANY_CONNECTIONS)
    await write_keys(server, "config/", 100, 10)
    await write_keys(server, "faulty/", 262_000, 1, may_fail=True)
    watchers = Watchers(server, pause=5)
    await watchers.open_steadily(4400)
    await asyncio.sleep(5)
    deleted = await insist(server, "DELETE", "/v1/kv/faulty/?recurse")
    need(deleted.status == 200, f"the prefix was not deleted: {deleted}")
    await asyncio.sleep(5)
    await cancel(watchers.tasks)
    await need_write(server, "after the deletion")
    need(await eventually(30, lambda: call(server, "GET", "/v1/kv/faulty/?keys").status == 404), "keys are left")
    return f"queries: {watchers}"


async def restore_beside_queries():
    """The operator restores a state of 75% of the quota over an equal state. Each follower has 4,800 queries."""
    first, *followers = servers = start_servers(200, MANY_CONNECTIONS)
    await write_keys(first, "config/", 100, 10)
    while gauge(first, "state_size") < 0.75 * gauge(first, "state_quota"):
        await write_keys(first, f"data/{uuid.uuid4().hex[:8]}/", 500, 1000)
    archive = call(first, "GET", "/v1/snapshot")
    need(archive.status == 200, archive)
    watchers = [Watchers(it, pause=5) for it in followers]
    await asyncio.gather(*[it.open_steadily(4800) for it in watchers])
    await asyncio.sleep(5)
    restored = await insist(first, "PUT", "/v1/snapshot", archive.body)
    need(restored.status == 200, f"the snapshot was not restored: {restored}")
    await asyncio.sleep(10)
    await cancel([task for it in watchers for task in it.tasks])
    await need_write(first, "after the restore")
    need(await eventually(60, lambda: all(has_applied(it, "probe") for it in servers)), "a server lacks the last write")
    return f"queries at one follower: {watchers[0]}"


class Sidecar(Envoy):
    """Keeps only the names of its resources, and notices when the server closes its stream."""

    is_closed = False

    def follow(self):
        with self.connection, contextlib.suppress(OSError):
            super().follow()
        self.is_closed = True

    def frames(self):
        for kind, flags, payload in super().frames():
            if kind == RESET or (kind == HEADERS and flags & END_STREAM):
                return
            yield kind, flags, payload

    def take(self, response):
        kind = next(kind for kind, url in URLS.items() if url.encode() == dict(response)[4])
        getattr(self, kind).update({dict(fields_of(it))[3].decode(): {} for number, it in response if number == 2})
        self.ask(kind, nonce=dict(response)[5])
        if kind == "clusters":
            self.want("endpoints", {it for it in self.clusters if ".internal." in it})
        if not self.received:
            self.ask("listeners")
        self.received.append(kind)


async def register_pod(server, pod):
    """Registers a pod with a transparent proxy as consul-k8s does. Two pods share a service."""
    name, id = f"s{pod // 2}", f"p{pod}"
    addresses = {
        "Address": f"10.245.{pod // 250}.{pod % 250 + 1}",
        "TaggedAddresses": {"virtual": {"Address": f"10.97.0.{pod // 2 + 1}", "Port": 80}},
    }
    proxy = proxy_of(name, Mode="transparent", DestinationServiceID=id, LocalServicePort=8080)
    for service in {"ID": id, "Service": name, "Port": 8080}, {"ID": f"{id}-proxy", **proxy}:
        ready = {"CheckID": service["ID"], "Name": "ready", "Status": "passing", "ServiceID": service["ID"]}
        body = {"Node": f"w{pod % 10}", "Address": "10.0.0.1", "Service": addresses | service, "Check": ready}
        await call_once(server, "PUT", "/v1/catalog/register", body, timeout=10)


async def keep_connected(server, pod, sidecars):
    """Reconnects after a growing pause. `sidecars[pod]` is None while the pod has no stream."""
    source = f"127.9.{3 + pod // 250}.{pod % 250 + 1}"
    for attempt in range(30):
        with contextlib.suppress(OSError):
            sidecars[pod] = await asyncio.to_thread(Sidecar, server, f"p{pod}-proxy", f"w{pod % 10}", source=source)
            while not sidecars[pod].is_closed:
                await asyncio.sleep(0.2)
        sidecars[pod] = None
        await asyncio.sleep(min(1.5**attempt, 20) * (1 + random.random()))


async def transparent_proxies():
    """A mesh grows from 180 to 280 sidecars, each with all services as upstreams. Then the server restarts."""
    server, sidecars, tasks = start(0, 200, MANY_CONNECTIONS, env={"DOTNET_PROCESSOR_COUNT": "1"}), [None] * 280, []
    need(within(30, lambda: "RootCert" in call(server, "GET", "/v1/connect/ca/roots").text), "the CA did not start")
    entry(server, "proxy-defaults", "global", Config={"protocol": "http"})
    served = lambda: sum(bool(it and it.listeners) for it in sidecars)
    has_failed = lambda: not server.is_running() or "Insufficient memory" in server.output()

    async def add(count):
        pods = range(len(tasks), len(tasks) + count)
        for pod in pods:
            await register_pod(server, pod)
        for pod in pods:
            tasks.append(asyncio.create_task(keep_connected(server, pod, sidecars)))
            await asyncio.sleep(0.05)

    await add(180)
    await eventually(30, lambda: served() == 180)  # The server may reject some of them.
    need(any(it and len(it.endpoints) > 80 for it in sidecars), "no sidecar got its upstreams")
    end = now() + 130
    while len(tasks) < len(sidecars) and server.is_running() and now() < end:
        await add(2)
        await asyncio.sleep(0.9)
    need(not await eventually(15, has_failed), f"the server ran out of memory with {len(tasks)} sidecars")
    server.stop(signal.SIGKILL)
    server.start(wait=False)
    need(not await eventually(45, has_failed), "the server ran out of memory when the sidecars reconnected")
    need(served() >= 50, f"the restarted server serves only {served()} sidecars")
    return f"{served()} of {len(tasks)} sidecars are served"


async def unfinished_rpc_requests():
    """Senders stop in the middle of large requests, on plain and on multiplexed connections, and stay connected."""
    server = start(0, 4096)
    head = msgpack.pack({"ServiceMethod": "KVS.Apply", "Seq": 1})
    request = head + msgpack.pack({"DirEnt": {"Value": bytes(30 << 20)}})
    # A yamux frame that opens a stream, and nearly fills the stream's first window.
    stream = lambda n: struct.pack(">BBHII", 0, 0, 1, 2 * n + 1, 250_000) + request[:250_000]
    plain, multiplexed = b"\x00" + request[:-1], b"\x04" + b"".join(map(stream, range(100)))
    claimed_mib = lambda: int(gauge(server, "overload_request_memory")) >> 20
    heap_mib = lambda: int(gauge(server, "heap_alloc_bytes")) >> 20
    before = heap_mib()
    with contextlib.ExitStack() as connections:
        for sent in [plain] * 24 + [multiplexed] * 4:
            connection = connections.enter_context(socket.create_connection((server.host, pki.RPC)))
            background(functools.partial(connection.sendall, sent))
        need(within(10, lambda: claimed_mib() >= 30), "the requests claimed no memory")
        need(within(35, lambda: claimed_mib() == 0), f"the requests still claim {claimed_mib()} MiB after 35 seconds")
        # The agent collects its garbage when it has been idle for some seconds.
        need(within(15, lambda: heap_mib() < before + 64), f"the heap still has {heap_mib()} MiB")
        await need_write(server, "after the requests have expired")


SCENARIOS = [
    restart_after_large_writes,
    large_response_at_a_small_agent,
    many_tokens_with_few_queries,
    burst_of_queries,
    closing_many_queries,
    writes_during_a_disk_stall,
    deleting_a_large_prefix,
    restore_beside_queries,
    transparent_proxies,
    unfinished_rpc_requests,
]
