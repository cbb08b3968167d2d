"""HTTP clients for asyncio. The loads with thousands of connections use them, because a thread for each is too slow."""

import asyncio
import base64
import collections
import os
import random
import re
from time import monotonic as now

from harness.acl import ROOT, build_acl_config
from harness.files import encode
from harness.waiting import wait_until

Reply = collections.namedtuple("Reply", "status index body seconds")
MANY_CONNECTIONS = {"limits": {"http_max_conns_per_client": 19_000}}
WITH_ACLS = {**MANY_CONNECTIONS, **build_acl_config()}
READ_CONFIG = 'key_prefix "config/" { policy = "read" }'


class Connection:
    """An HTTP connection that is opened when it is needed. It uses the management token by default."""

    PIECE_BYTES = 128 << 10

    def __init__(self, agent, token=ROOT, source=None):
        self.address, self.source, self.writer = agent.address, source and (source, 0), None
        self.token = f"X-Consul-Token: {token['X-Consul-Token']}\r\n" if token and agent.has_acls else ""

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        if self.writer:
            self.writer.transport.abort()
        self.writer = None

    async def call(self, method, path, body=b"", timeout=120, bytes_per_second=None):
        """The reply has the first 1,000 bytes of the body. Its status is 0 after a timeout or a broken connection."""
        began, kept = now(), b""
        try:
            async with asyncio.timeout(timeout):
                head = await self._send(method, path, encode(body))
                async for length in self._chunk_lengths(head):
                    for at in range(0, length, self.PIECE_BYTES):
                        piece = await self.reader.readexactly(min(self.PIECE_BYTES, length - at))
                        kept += piece[: 1000 - len(kept)]
                        if bytes_per_second:
                            await asyncio.sleep(len(piece) / bytes_per_second)
        except (OSError, EOFError) as broken:
            self.close()
            return Reply(0, 0, type(broken).__name__.encode(), now() - began)
        if b"connection: close" in head:
            self.close()
        return Reply(int(head[9:12]), self._number(head, b"x-consul-index"), kept, now() - began)

    async def _send(self, method, path, body):
        if not self.writer:
            self.reader, self.writer = await asyncio.open_connection(
                self.address, 8500, local_addr=self.source, limit=2 * self.PIECE_BYTES
            )
        head = f"{method} {path} HTTP/1.1\r\nHost: x\r\n{self.token}Content-Length: {len(body)}\r\n\r\n"
        self.writer.write(head.encode() + body)
        return (await self.reader.readuntil(b"\r\n\r\n")).lower()

    async def _chunk_lengths(self, head):
        if b"chunked" not in head:
            yield self._number(head, b"content-length")
            return
        while length := int(await self.reader.readuntil(b"\r\n"), 16):
            yield length
            await self.reader.readexactly(2)
        await self.reader.readexactly(2)

    @staticmethod
    def _number(head, name):
        found = re.search(name + rb": (\d+)", head)
        return int(found[1]) if found else 0


class Tally:
    """Counts replies."""

    def __init__(self):
        self.succeeded, self.errors, self.seconds = 0, collections.Counter(), []

    def add(self, reply):
        self.seconds.append(reply.seconds)
        if reply.status == 200:
            self.succeeded += 1
        else:
            self.errors[f"{reply.status} {reply.body[:100].decode(errors='replace').strip()}"] += 1
        return reply

    @property
    def failed(self):
        return self.errors.total()

    def __str__(self):
        errors = "".join(f", {count} with {text!r}" for text, count in self.errors.most_common(2))
        return f"{self.succeeded} succeeded, {self.failed} failed{errors}"


class Watchers(Tally):
    """Blocking queries for the keys below config/. Each runs in a loop, and pauses after an error as libraries do."""

    def __init__(self, agent, pause, keys=100, token_of=lambda n: ROOT):
        super().__init__()
        self.agent, self.pause, self.keys, self.token_of, self.tasks = agent, pause, keys, token_of, []

    def open(self, count):
        for _ in range(count):
            self.tasks.append(asyncio.create_task(self._watch(len(self.tasks))))

    async def open_steadily(self, count):
        """Opens 500 queries a second, whatever the agent replies."""
        for _ in range(count // 50):
            self.open(50)
            await asyncio.sleep(0.1)

    async def open_until_rejected(self, count, at_once=20, failures_max=0):
        """Opens queries as fast as the agent replies to their first requests."""
        end = now() + 120
        while len(self.tasks) < count and self.failed <= failures_max:
            assert now() < end, f"the agent accepts {count} queries or rejects some within two minutes: {self}"
            if len(self.tasks) - self.succeeded - self.failed > at_once:
                await asyncio.sleep(0.01)
            else:
                self.open(1)

    async def _watch(self, n):
        path, index = f"/v1/kv/config/{n % self.keys:08}?wait=5m", 0
        with Connection(self.agent, self.token_of(n)) as connection:
            while True:
                reply = self.add(await connection.call("GET", f"{path}&index={index}", timeout=400))
                if reply.status == 200:
                    index = reply.index
                else:
                    await asyncio.sleep(self.pause * (0.5 + random.random()))


async def cancel(tasks):
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)


async def wait_in_thread(condition, what, **options):
    """Calls `wait_until` while the clients keep running."""
    return await asyncio.to_thread(wait_until, condition, what, pause=0.5, **options)


async def call_once(agent, *request, token=ROOT, **options):
    with Connection(agent, token) as connection:
        return await connection.call(*request, **options)


async def call_with_retries(agent, *request):
    """Repeats a request until it succeeds, the agent has exited or a minute has passed. Returns the last reply."""
    end = now() + 60
    while (reply := await call_once(agent, *request, timeout=30)).status != 200 and agent.is_running() and now() < end:
        await asyncio.sleep(1)
    return reply


async def assert_writable(agent, when):
    """Fails for an agent that hangs, and for an agent that has crashed."""
    reply = await call_with_retries(agent, "PUT", "/v1/kv/probe", b"1")
    assert reply.status == 200, f"{agent.node} accepts a write {when}: {reply}"


async def send_all(agent, requests, connections=4, may_fail=False):
    """Sends each (method, path, body). A request that gets status 429 is repeated for a minute."""
    tally, requests = Tally(), iter(requests)

    async def send():
        with Connection(agent) as connection:
            for request in requests:
                end = now() + 60
                while (reply := await connection.call(*request)).status == 429 and now() < end:
                    await asyncio.sleep(0.5)
                tally.add(reply)

    await asyncio.gather(*[send() for _ in range(connections)])
    assert may_fail or not tally.failed, f"all data is written: {tally}"


async def write_keys(agent, prefix, count, size, **options):
    value, step = base64.b64encode(os.urandom(size)).decode(), min(100, 300_000 // size)

    def build_operation(n):
        return {"KV": {"Verb": "set", "Key": f"{prefix}{n:08}", "Value": value}}

    batches = (range(at, min(at + step, count)) for at in range(0, count, step))
    await send_all(agent, (("PUT", "/v1/txn", [build_operation(n) for n in it]) for it in batches), **options)
