"""Runs the applications of one host, and records whether they work. Usage: applications.py HOST

The application `lock@c1` of plan.py is the class `Lock`. Its method `run` does one round of work, and raises `Failure`
if a user would notice a problem. It returns UNKNOWN if the round could not tell.
"""

import base64
import contextlib
import json
import os
import random
import socket
import ssl
import sys
import threading
import time
from pathlib import Path

import psycopg2
from client import UNKNOWN, WORK, Client, Failure, connect_agent, need, need_soon
from events import record
from features import Expiry, External, Stream
from kv import Kv
from plan import APPLICATIONS

PAIR = ("10.0.0.21", "10.0.0.22")


class Large:
    """Saves 40 values of 500 KB, as Terraform does."""

    pause = 3

    def __init__(self, host):
        self.agent = connect_agent("large")

    def run(self):
        self.agent.call("PUT", f"/v1/kv/large/{random.randrange(40)}", os.urandom(500_000))


class Queries:
    """Keeps 1,000 blocking queries on 100 keys open. A write must reach all ten queries of its key."""

    pause = 2

    def __init__(self, host):
        self.agent = connect_agent("queries")
        self.seen = [None] * 1000
        for key in range(100):
            self.agent.call("PUT", f"/v1/kv/queries/{key}", "0")
        for n in range(len(self.seen)):
            threading.Thread(target=self.watch, args=[n]).start()

    def watch(self, n):
        # By default, an agent accepts 200 connections from one address.
        agent = connect_agent("queries", timeout=330, source_address=(f"127.0.1.{1 + n % 10}", 0))
        index = 0
        while True:
            try:
                entries, index = agent.call("GET", f"/v1/kv/queries/{n % 100}?index={index}")
                self.seen[n] = base64.b64decode(entries[0]["Value"]).decode()
            except Failure:
                time.sleep(random.uniform(2, 8))  # Libraries retry too. `run` notices if a value is late.

    def run(self):
        key = random.randrange(100)
        value = str(time.time())
        self.agent.call("PUT", f"/v1/kv/queries/{key}", value)
        need_soon(lambda: set(self.seen[key::100]) == {value}, f"a query did not get the new value of key {key}")


class Templates:
    pause = 2

    def __init__(self, host):
        self.agent = connect_agent("templates")
        self.file = Path(os.environ["TMPDIR"], host, "srv/clock")

    def run(self):
        value = str(time.time())
        self.agent.call("PUT", "/v1/kv/templates/clock", value)
        need_soon(lambda: self.file.read_text().strip() == value, "the template was not rendered")


def find_active(port, path):
    """Returns the one member of a pair that responds to its health endpoint with status 200."""
    active = []
    for address in PAIR:
        with contextlib.suppress(Failure):  # The other member may be the active one.
            Client(address, port).call("GET", path)
            active.append(address)
    need(len(active) == 1, f"{len(active)} members are active")
    return active[0]


class Secrets:
    """Stores secrets in Vault."""

    pause = 2

    def __init__(self, host):
        self.token = {"X-Vault-Token": json.loads((WORK / "vault.json").read_text())["root_token"]}

    def run(self):
        vault = Client(find_active(8200, "/v1/sys/health"), 8200, self.token)
        path = f"/v1/kv/{random.randrange(100)}"
        secret = {"value": str(time.time())}
        vault.call("PUT", path, secret)
        need(vault.call("GET", path).json["data"] == secret, "Vault returned another secret")


class Vault:
    """Notices when the active Vault server steps down. A server logs that even while its storage is unavailable."""

    def __init__(self, host):
        self.terms = None

    def run(self):
        logs = [(WORK / f"{it}-vault.log").read_text() for it in ("c1", "c2")]
        before = self.terms
        self.terms = sum(it.count("enabling active operation") for it in logs)
        need(
            any(it.rfind("post-unseal setup complete") > it.rfind("pre-seal teardown") for it in logs),
            "no server is active",
        )
        need(before in (None, self.terms), "Vault has failed over")


class Patroni:
    """Writes to the primary. Each promotion starts a new timeline, which is a part of the names of the WAL files."""

    pause = 3

    def __init__(self, host):
        self.timeline = None

    def run(self):
        options = {
            "user": "postgres",
            "target_session_attrs": "read-write",
            "connect_timeout": 5,
            "tcp_user_timeout": 5000,
        }
        with contextlib.closing(psycopg2.connect(host=",".join(PAIR), **options)) as database, database:
            cursor = database.cursor()
            cursor.execute("create table if not exists beats (at timestamp); insert into beats values (now())")
            cursor.execute("select left(pg_walfile_name(pg_current_wal_lsn()), 8)")
            before = self.timeline
            self.timeline = cursor.fetchone()
        need(before in (None, self.timeline), "Patroni has promoted a primary")


class Lock:
    """Holds a lock with the default TTL of Consul's Go client, which retries only status 500 and network errors."""

    pause = 5

    def __init__(self, host):
        self.agent = connect_agent("lock", timeout=60)
        self.key = f"/v1/kv/lock/{host}"
        self.session = None

    def run(self):
        if not self.session:
            session = self.agent.call("PUT", "/v1/session/create", {"TTL": "15s"}).json["ID"]
            need(self.agent.call("PUT", f"{self.key}?acquire={session}").json, "the lock is not free")
            self.session = session
            self.confirmed = time.monotonic()
        try:
            self.agent.call("PUT", f"/v1/session/renew/{self.session}")
            holder = self.agent.call("GET", f"{self.key}?consistent").json[0].get("Session")
        except Failure as failure:
            if failure.status in (0, 500) and time.monotonic() < self.confirmed + 15:
                return UNKNOWN
            self.session = None
            raise
        self.confirmed = time.monotonic()
        if holder != self.session:
            self.session = None
            raise Failure("the lock was lost")


class Dns:
    """Looks up the A records of api.service.consul (RFC 1035, section 4.1), with the timeout of glibc."""

    QUERY = b"\0\1\1\0\0\1\0\0\0\0\0\0\3api\7service\6consul\0\0\1\0\1"

    def __init__(self, host):
        pass

    def run(self):
        with socket.socket(type=socket.SOCK_DGRAM) as agent:
            agent.settimeout(5)
            agent.sendto(self.QUERY, ("127.0.0.1", 8600))
            response = agent.recv(512)
        need(response[7] > 0, f"the response has no address, and the code {response[3] & 15}")


class Checks:
    """Registers 100 instances with checks by host name, which must be passing in the catalog."""

    pause = 4

    def __init__(self, host):
        self.agent = connect_agent("checks")
        for n in range(100):
            check = {"HTTP": f"http://app{n}.example.test:8080/health", "Interval": "10s", "Timeout": "5s"}
            self.agent.call("PUT", "/v1/agent/service/register", {"Name": "checks", "ID": f"app{n}", "Check": check})

    def run(self):
        try:
            checks = self.agent.call("GET", "/v1/health/checks/checks?stale").json
        except Failure:
            return UNKNOWN  # The group "requests" reports failed requests. Rule 4 notices if this one keeps failing.
        passing = sum(it["Status"] == "passing" for it in checks)
        need(passing == 100, f"{passing} of 100 checks are passing")


class Mesh:
    pause = 0.3

    def __init__(self, host):
        self.api = Client("127.0.0.1", 9191, timeout=5)

    def run(self):
        self.api.call("GET", "/")


class Gateway(Mesh):
    pause = 1

    def __init__(self, host):
        context = ssl.create_default_context(cafile=WORK / "files/shop.pem")
        self.api = Client("10.0.0.23", 8443, timeout=5, context=context)


def repeat(name, application):
    while True:
        try:
            if application.run() is not UNKNOWN:
                record("ok", name)
        except Exception as error:  # An unexpected response must not stop the application.
            record("error", name, f"{type(error).__name__}: {error}")
        time.sleep(getattr(application, "pause", 1))


def read_verdict(agent):
    try:
        findings = agent.call("GET", "/v1/praetor/status").json["Findings"]
    except Failure as failure:
        return f"unavailable: {failure}"
    if critical := [it["Problem"] for it in findings if it["Severity"] == "critical"]:
        return f"critical: {critical[0]}"
    warnings = sorted({it["Kind"] for it in findings if it["Severity"] == "warning"})
    return f"warning: {' '.join(warnings)}" if warnings else "green"


def main(host):
    # A thread that waits for Python's global lock wakes at this interval. With the default of 5 ms, 1,000 queries that
    # fail together take the processors away from the agents.
    sys.setswitchinterval(0.25)
    kinds = (Kv, Large, Queries, Templates, Secrets, Vault, Patroni, Lock, Dns, Checks, Mesh, Gateway)
    for kind in (*kinds, Stream, Expiry, External):
        if (name := f"{kind.__name__.lower()}@{host}") in APPLICATIONS:
            threading.Thread(target=repeat, args=[name, kind(host)]).start()
    agent = connect_agent("status", timeout=30)
    while True:
        record("status", host, read_verdict(agent))
        time.sleep(5)


main(sys.argv[1])
