"""The cluster on which wide.py times its rows."""

import base64
import concurrent.futures
import http.client
import itertools
import json
import os
import random
import resource
import socket
import struct
import subprocess
import threading
import time
import uuid
from collections.abc import Callable
from typing import Any

from side_by_side import Agent, choose_management_key, release

MANAGEMENT = str(uuid.uuid4())


class Unsupported(Exception):
    """The binary rejected the operation."""


class Cluster:
    """One server and one client agent of one binary, filled for one size."""

    def __init__(self, binary: str, root: str, size: int, seed: int) -> None:
        self.binary, self.root, self.seed, self.random = binary, root, seed, random.Random(seed)
        self.nodes = self.services = self.token_count = 200 * size
        self.keys, self.mesh_services = 5000 * size, 100 * size
        self.counter, self.connections = itertools.count(), threading.local()
        self.state: dict[str, Any] = {}
        # The processes that the current row has started.
        self.followers: list[subprocess.Popen[bytes]] = []
        self.token = MANAGEMENT
        self.server = Agent(binary, root, "server")
        self.server.conf.update(
            primary_datacenter="dc1",
            acl=build_acl(**{choose_management_key(binary): MANAGEMENT}),
            telemetry={"prometheus_retention_time": "1m"},
            connect={"enabled": True, "ca_config": {"csr_max_per_second": 0}},
        )
        if release(binary) >= (1, 14):
            self.server.conf["ports"]["grpc_tls"] = self.server.grpc
        self.client = Agent(binary, root, "client", server=False, join=self.server.gossip)
        self.client.conf.update(primary_datacenter="dc1", acl=build_acl(), connect={"enabled": True})
        # The harness's xDS client always connects to port 8502, so each cluster needs its own loopback address.
        # The address stays empty for a release without delta xDS.
        self.xds_address = ""
        if release(binary) >= (1, 10):
            self.xds_address = f"127.2.{self.client.http // 256}.{self.client.http % 256}"
            self.client.conf["addresses"] = {"grpc": self.xds_address}
            self.client.conf["ports"]["grpc"] = 8502

    def start(self) -> None:
        self.server.start().ready()
        self.client.start().ready()
        self.token = self.create_token(
            "reader",
            "".join(
                f'{kind}_prefix "" {{ policy = "write" }}\n'
                for kind in ("key", "node", "session", "query", "event", "agent")
            )
            + 'service_prefix "" { policy = "write"\n intentions = "write" }\noperator = "write"\n'
            + "".join(
                f'{kind}_prefix "other-{n}" {{ policy = "deny" }}\n' for kind in ("key", "service") for n in range(10)
            ),
        )
        with concurrent.futures.ThreadPoolExecutor(16) as pool:
            list(pool.map(self.register_node, range(self.nodes)))
            list(pool.map(self.store_keys, range(0, self.keys, 50)))
            self.tokens = list(
                pool.map(
                    lambda n: self.create_token(
                        f"team-{n}",
                        f'key_prefix "app/{n % 50}/" {{ policy = "read" }}\nservice "svc-{n}" {{ policy = "write" }}\n'
                        'service_prefix "svc-1" { policy = "read" }\nnode_prefix "" { policy = "read" }',
                    ),
                    range(self.token_count),
                )
            )
            list(pool.map(self.configure_service, range(self.mesh_services)))
        for n in range(50):
            self.call(
                "PUT",
                "/v1/agent/service/register",
                {
                    "ID": f"local-{n}",
                    "Name": f"local-{n}",
                    "Port": 9000 + n,
                    "Check": {"CheckID": f"ttl-{n}", "TTL": "10h"},
                },
                at=self.client,
            )
        for n in range(self.nodes // 2):
            self.call("PUT", "/v1/session/create", {"Name": f"held-{n}", "Node": f"node-{n}", "Checks": []})
        self.call(
            "POST",
            "/v1/query",
            {
                "Name": "find-",
                "Template": {"Type": "name_prefix_match", "Regexp": "^find-(.*)$"},
                "Service": {"Service": "${match(1)}", "OnlyPassing": True},
            },
        )

    def register_node(self, n: int) -> None:
        node, chance = f"node-{n}", random.Random(self.seed * 100003 + n)
        operations: list[dict[str, Any]] = [
            {
                "Node": {
                    "Verb": "set",
                    "Node": {"Node": node, "Address": address(n), "Meta": {"zone": f"z{n % 3}", "rack": f"r{n % 40}"}},
                }
            },
            {
                "Check": {
                    "Verb": "set",
                    "Check": {
                        "Node": node,
                        "CheckID": "disk",
                        "Name": "disk",
                        "Status": "passing",
                        "Output": "42% of the disk are used",
                    },
                }
            },
        ]
        for slot in range(10):
            # Every node runs svc-0, so that one service grows with the cluster.
            name = "svc-0" if slot == 0 else f"svc-{1 + (n * 9 + slot) % (self.services - 1)}"
            operations.append(
                {
                    "Service": {
                        "Verb": "set",
                        "Node": node,
                        "Service": {
                            "ID": f"{name}-{slot}",
                            "Service": name,
                            "Port": 8000 + slot,
                            "Tags": ["http", f"v{n % 2}"],
                            "Meta": {"version": f"1.{chance.randrange(4)}.0", "team": f"team-{slot}"},
                        },
                    }
                }
            )
            operations += [
                {
                    "Check": {
                        "Verb": "set",
                        "Check": {
                            "Node": node,
                            "CheckID": f"{kind}-{slot}",
                            "Name": kind,
                            "ServiceID": f"{name}-{slot}",
                            "Output": "HTTP GET /health: 200 OK " + "x" * chance.randrange(100),
                            "Status": "critical" if n and chance.random() < 0.02 else "passing",
                        },
                    }
                }
                for kind in ("ready", "live")
            ]
        self.call("PUT", "/v1/txn", operations)

    def store_keys(self, first: int) -> None:
        chance = random.Random(self.seed + first)
        self.call(
            "PUT",
            "/v1/txn",
            [
                {"KV": {"Verb": "set", "Key": key(n), "Value": encode(chance.randbytes(chance.randrange(20, 400)))}}
                for n in range(first, first + 50)
            ],
        )

    def create_token(self, name: str, rules: str) -> str:
        self.call("PUT", "/v1/acl/policy", {"Name": name, "Rules": rules}, token=MANAGEMENT)
        token = self.call("PUT", "/v1/acl/token", {"Description": name, "Policies": [{"Name": name}]}, token=MANAGEMENT)
        return str(json.loads(token)["SecretID"])

    def configure_service(self, n: int) -> None:
        self.call("PUT", "/v1/config", {"Kind": "service-defaults", "Name": f"svc-{n}", "Protocol": "http"})
        self.call(
            "PUT",
            "/v1/config",
            {
                "Kind": "service-resolver",
                "Name": f"svc-{n}",
                "Subsets": {v: {"Filter": f"{v} in Service.Tags"} for v in ("v0", "v1")},
            },
        )
        if release(self.binary) >= (1, 9):
            self.call("PUT", "/v1/config", intentions(n, 0, self.mesh_services))

    def call(
        self,
        method: str,
        path: str,
        body: Any = None,
        at: Agent | None = None,
        token: str | None = None,
        headers: dict[str, str] | None = None,
    ) -> bytes:
        """Sends a request on this thread's connection, and opens a new connection if the agent has closed that one."""
        at = at or self.server
        held: dict[str, http.client.HTTPConnection] = self.connections.__dict__
        for attempt in (1, 2):
            connection = held.get(at.name) or held.setdefault(
                at.name, http.client.HTTPConnection("127.0.0.1", at.http, timeout=300)
            )
            try:
                connection.request(
                    method,
                    path,
                    json.dumps(body).encode() if isinstance(body, (dict, list)) else body,
                    {"X-Consul-Token": token or self.token, **(headers or {})},
                )
                response = connection.getresponse()
                text = response.read()
                break
            except (ConnectionError, http.client.RemoteDisconnected):
                del held[at.name]
                if attempt == 2:
                    raise
        if response.status != 200:
            raise Unsupported(f"{method} {path}: {response.status} {text[:120]!r}")
        return text

    def get(self, path: str, **options: Any) -> bytes:
        return self.call("GET", path, **options)

    def command(
        self, *arguments: str, at: Agent | None = None, stdin: bytes | None = None, exit_codes: tuple[int, ...] = (0,)
    ) -> bytes:
        environment = dict(
            os.environ, CONSUL_HTTP_ADDR=f"127.0.0.1:{(at or self.server).http}", CONSUL_HTTP_TOKEN=MANAGEMENT
        )
        done = subprocess.run(
            [self.binary, *arguments], input=stdin, capture_output=True, env=environment, cwd=self.root, timeout=600
        )
        if done.returncode not in exit_codes:
            raise Unsupported(f"{arguments[:2]}: {done.stderr[:120]!r}")
        return done.stdout

    def resolve(self, name: str, kind: int, at: Agent | None = None, tcp: bool = False, code: int = 0) -> bytes:
        question = (
            struct.pack(">6H", self.random.randrange(65536), 0x100, 1, 0, 0, 1)
            + b"".join(bytes([len(p)]) + p.encode() for p in name.split("."))
            + struct.pack(">BHH", 0, kind, 1)
        )
        question += struct.pack(">BHHIH", 0, 41, 1232, 0, 0)
        with socket.socket(type=socket.SOCK_STREAM if tcp else socket.SOCK_DGRAM) as channel:
            channel.settimeout(60)
            channel.connect(("127.0.0.1", (at or self.server).dns))
            channel.sendall(struct.pack(">H", len(question)) * tcp + question)
            if tcp:
                stream = channel.makefile("rb")
                reply = stream.read(struct.unpack(">H", stream.read(2))[0])
            else:
                reply = channel.recv(65535)
        if reply[3] & 15 != code:
            raise Unsupported(f"{name}: DNS code {reply[3] & 15}")
        return reply

    def change_catalog(self) -> bytes:
        """Changes an instance of svc-0, its node's checks and therefore every list of the catalog."""
        n = self.random.randrange(self.nodes)
        return self.call(
            "PUT",
            "/v1/catalog/register",
            {
                "Node": f"node-{n}",
                "Address": address(n),
                "NodeMeta": {"zone": f"z{n % 3}", "rack": f"r{n % 40}", "n": str(self.next())},
                "Service": {
                    "ID": "svc-0-0",
                    "Service": "svc-0",
                    "Port": 1 + self.next() % 60000,
                    "Tags": ["http", f"v{n % 2}"],
                },
                "Check": {
                    "CheckID": "ready-0",
                    "Name": "ready",
                    "ServiceID": "svc-0-0",
                    "Status": "passing",
                    "Output": str(self.next()),
                },
            },
        )

    def once(self, name: str, make: Callable[[], Any]) -> Any:
        """What a row needs before its first operation. The unmeasured first call makes it."""
        if name not in self.state:
            self.state[name] = make()
        return self.state[name]

    def next(self) -> int:
        return next(self.counter)

    def service(self) -> str:
        return f"svc-{self.random.randrange(1, self.services)}"

    def mesh_number(self) -> int:
        return self.random.randrange(1, self.mesh_services)

    def node(self) -> str:
        return f"node-{self.random.randrange(self.nodes)}"

    def read_processor_seconds(self) -> float:
        """The processor time of both agents, of the followers and of the finished commands."""
        children = resource.getrusage(resource.RUSAGE_CHILDREN)
        pids: list[int] = [self.server.pid, self.client.pid, *(it.pid for it in self.followers)]
        return children.ru_utime + children.ru_stime + sum(map(read_process_clock, pids))

    def stop_followers(self) -> None:
        while self.followers:
            self.followers[-1].kill()
            self.followers.pop().wait()

    def stop(self) -> None:
        self.stop_followers()
        self.client.kill()
        self.server.kill()


def build_acl(**tokens: str) -> dict[str, Any]:
    return {"enabled": True, "default_policy": "deny", "tokens": {"agent": MANAGEMENT, "default": MANAGEMENT, **tokens}}


def read_process_clock(pid: int) -> float:
    """Linux's clock of another process has a resolution of nanoseconds, and includes the threads that have exited."""
    return time.clock_gettime((~pid << 3) | 2)


def address(n: int) -> str:
    return f"127.1.{n // 250}.{n % 250 + 1}"


def key(n: int) -> str:
    return f"app/{n % 50}/module-{n // 50 % 20}/setting-{n}"


def encode(value: bytes) -> str:
    return base64.b64encode(value).decode()


def intentions(n: int, version: int, count: int) -> dict[str, Any]:
    return {
        "Kind": "service-intentions",
        "Name": f"svc-{n}",
        "Meta": {"version": str(version)},
        "Sources": [{"Name": f"svc-{(n + step) % count}", "Action": "allow"} for step in range(1, 6)],
    }
