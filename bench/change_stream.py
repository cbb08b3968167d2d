#!/usr/bin/env python3
"""One value of 100 bytes changes under a large prefix: the change stream beside etcd's gRPC watch and blocking queries.

    micromamba create -y -p "$PWD/artifacts/programs/etcd" -c conda-forge etcd
    bench/change_stream.py BINARY [--etcd PROGRAM] [--keys N] [--watchers N] [--queries N] [--rounds N]

Prints the bytes for each watcher, and the time from sending the write until the last watcher has the value. Each system is one server on disk.
Each watcher has its own connection, and is up to date before the write. The stream and etcd take turns, so that the host's drift affects both.

The load generator is the same for all three: it sends prepared bytes, and searches the received bytes for the new value, without parsing them.
Its own processor time is printed too. If that is near the time until the last watcher, the generator was the limit.
"""

import argparse
import base64
import contextlib
import json
import os
import resource
import select
import socket
import statistics
import struct
import time
import urllib.request

from rivals import Etcd
from side_by_side import Bench, seconds_until

PREFIX = b"bench/"
# This key sorts last, so its value marks the end of a blocking query's response.
KEY = PREFIX + b"z"
TIMEOUT_SECONDS = 60
BUFFER = bytearray(1 << 20)
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def connect(port, request, number=0):
    # Servers limit the connections from one address.
    connection = socket.create_connection(("127.0.0.1", port), source_address=(f"127.0.1.{1 + number % 250}", 0))
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    connection.sendall(request)
    return connection


def receive(connections, marker, trigger=lambda: None):
    """Reads until each connection has received the marker. Returns the seconds, its own processor seconds and the mean bytes."""
    pending = {it.fileno(): (it, b"") for it in connections}
    received = 0
    with select.epoll() as poll:
        for it in connections:
            poll.register(it, select.EPOLLIN)
        began, used = time.perf_counter(), time.process_time()
        trigger()
        while pending:
            if time.perf_counter() > began + TIMEOUT_SECONDS:
                raise TimeoutError(f"{len(pending)} watchers lack {marker}, such as {next(iter(pending.values()))}")
            for descriptor, _ in poll.poll(1):
                connection, tail = pending.pop(descriptor, (None, b""))
                if not connection:
                    poll.unregister(descriptor)
                    continue
                if not (count := connection.recv_into(BUFFER)):
                    raise ConnectionError(f"The server closed a connection after {tail}")
                received += count
                tail = tail[-1024:] + BUFFER[max(0, count - 1024) : count]
                if marker not in tail:
                    pending[descriptor] = connection, tail
        return time.perf_counter() - began, time.process_time() - used, received / len(connections)


def discard_received(connections):
    for it in connections:
        with contextlib.suppress(BlockingIOError):
            it.recv_into(BUFFER, 0, socket.MSG_DONTWAIT)


def measure(system):
    value = os.urandom(50).hex().encode()
    watchers = system.get_watchers()
    request, marker = system.encode_write(value)
    with connect(system.port, system.greeting) as writer:
        time.sleep(0.2)
        discard_received(watchers)
        return receive(watchers, marker, lambda: writer.sendall(request))


def encode_http(method, path, body=b""):
    return f"{method} {path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(body)}\r\n\r\n".encode() + body


def encode_frame(kind, flags, stream, payload):
    """A frame of HTTP/2 (RFC 9113, section 4.1)."""
    return len(payload).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + payload


def encode_fields(*values):
    """A protobuf message whose fields 1, 2, ... are byte strings of under 128 bytes."""
    return b"".join(bytes([number << 3 | 2, len(it)]) + it for number, it in enumerate(values, 1))


def encode_grpc(method, message, is_last):
    headers = {":method": "POST", ":scheme": "http", ":path": f"/etcdserverpb.{method}", ":authority": "localhost"}
    headers |= {"content-type": "application/grpc", "te": "trailers"}
    block = "".join(f"\0{len(name):c}{name}{len(value):c}{value}" for name, value in headers.items()).encode()
    return encode_frame(1, 4, 1, block) + encode_frame(0, is_last, 1, struct.pack(">BI", 0, len(message)) + message)


def call(port, path, body=None, method=None):
    request = urllib.request.Request(
        f"http://127.0.0.1:{port}{path}", body and json.dumps(body).encode(), method=method
    )
    return OPENER.open(request, timeout=TIMEOUT_SECONDS)


class EtcdWatch:
    # The preface, large flow control windows, and the acknowledgement of the server's settings.
    greeting = (
        b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
        + encode_frame(4, 0, 0, struct.pack(">HI", 4, 1 << 30))
        + encode_frame(8, 0, 0, struct.pack(">I", 1 << 30))
        + encode_frame(4, 1, 0, b"")
    )

    def __init__(self, port, count):
        self.port = port
        # The range ends at "bench0", because "0" follows "/".
        request = encode_grpc("Watch/Watch", encode_fields(encode_fields(PREFIX, b"bench0")), is_last=False)
        self.watchers = [connect(port, self.greeting + request, n) for n in range(count)]
        receive(self.watchers, b"\x18\x01")  # WatchResponse.created

    def get_watchers(self):
        return self.watchers

    def encode_write(self, value):
        return encode_grpc("KV/Put", encode_fields(KEY, value), is_last=True), value


class Praetor:
    greeting = b""

    def encode_write(self, value):
        return encode_http("PUT", f"/v1/kv/{KEY.decode()}", value), base64.b64encode(value)


class ChangeStream(Praetor):
    def __init__(self, port, count):
        self.port = port
        path = f"/v1/praetor/watch?prefix={PREFIX.decode()}"
        with call(port, path) as lines:
            next(it for it in lines if it == b"event: synced\n")
            cursor = next(it for it in lines if it.startswith(b"id: "))[4:].strip().decode()
        self.watchers = [connect(port, encode_http("GET", f"{path}&cursor={cursor}"), n) for n in range(count)]
        receive(self.watchers, b"event: heartbeat")

    def get_watchers(self):
        return self.watchers


class BlockingQueries(Praetor):
    def __init__(self, port, count):
        self.port, self.count = port, count

    def get_watchers(self):
        with call(self.port, f"/v1/kv/{KEY.decode()}") as response:
            path = f"/v1/kv/{PREFIX.decode()}?recurse&index={response.headers['X-Consul-Index']}"
        watchers = [connect(self.port, encode_http("GET", path), n) for n in range(self.count)]
        time.sleep(3)  # The server lists the prefix before a query blocks, and does not say when it has finished.
        return watchers


def report(name, watchers, rounds):
    seconds, used, sizes = zip(*rounds[1:])  # The first round is a warm-up.
    print(
        f"{name:16} {watchers:5} watchers {statistics.median(sizes):12,.0f} bytes each  "
        f"last watcher: median {statistics.median(seconds) * 1e3:.1f} ms, max {max(seconds) * 1e3:.1f} ms  "
        f"generator {statistics.median(used) * 1e3:.1f} ms",
        flush=True,
    )


def is_healthy(etcd):
    with contextlib.suppress(OSError), call(etcd.port, "/health"):
        return True


class Watches(Bench):
    def __init__(self, options, etcd):
        super().__init__(options.binary, 0)
        self.options, self.etcd = options, etcd

    def load(self, port):
        value = base64.b64encode(b"x" * 100).decode()
        for start in range(0, self.options.keys, 128):
            keys = [PREFIX + b"%06d" % n for n in range(start, min(start + 128, self.options.keys))]
            call(
                port, "/v1/txn", [{"KV": {"Verb": "set", "Key": it.decode(), "Value": value}} for it in keys], "PUT"
            ).read()
            puts = [{"requestPut": {"key": base64.b64encode(it).decode(), "value": value}} for it in keys]
            call(self.etcd.port, "/v3/kv/txn", {"success": puts}).read()

    def compare(self):
        options, port = self.options, self.single().http
        seconds_until("etcd is ready", lambda: is_healthy(self.etcd))
        self.load(port)
        stream, etcd = ChangeStream(port, options.watchers), EtcdWatch(self.etcd.port, options.watchers)
        ours, theirs = zip(*[(measure(stream), measure(etcd)) for _ in range(1 + options.rounds)])
        report("change stream", options.watchers, ours)
        report("etcd watch", options.watchers, theirs)
        for it in stream.watchers + etcd.watchers:
            it.close()
        queries = BlockingQueries(port, options.queries)
        report("blocking queries", options.queries, [measure(queries) for _ in range(2 + options.rounds // 25)])


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary")
    parser.add_argument("--etcd", default="artifacts/programs/etcd/bin/etcd")
    for name, default in {"keys": 100_000, "watchers": 1000, "queries": 50, "rounds": 100}.items():
        parser.add_argument(f"--{name}", type=int, default=default)
    options = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with contextlib.closing(Etcd(options.etcd)) as etcd:
        if not etcd.is_installed:
            parser.error(f"{options.etcd} does not exist. --help says how to install etcd.")
        Watches(options, etcd.start()).run("compare")


if __name__ == "__main__":
    main()
