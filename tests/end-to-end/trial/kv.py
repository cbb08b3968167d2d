"""The KV client whose operations rule 1 checks. HistoryFile.cs in Praetor.Simulation reads its record."""

import base64
import itertools
import random
import time

from client import connect_agent, read_epoch
from events import append


class Kv:
    """All hosts compete for one register and one lock. Each host also writes keys once, and reads them much later."""

    def __init__(self, host):
        self.host = host
        self.agent = connect_agent("kv")
        self.numbers = itertools.count()
        self.rounds = 0
        # This node has no agent and no check, so nothing invalidates the session.
        self.agent.call("PUT", "/v1/catalog/register", {"Node": "kv", "Address": "10.0.0.99"})
        session = {"Node": "kv", "NodeChecks": [], "LockDelay": "0s"}
        self.session = self.agent.call("PUT", "/v1/session/create", session).json["ID"]

    def run(self):
        self.rounds += 1
        self.send("put", f"{self.host}/{self.rounds}")
        self.send("read", f"{self.host}/{random.randint(1, self.rounds)}")
        self.send(random.choice(["put", "read"]), "register")
        self.send(random.choice(["acquire", "release", "read"]), "lock")

    def send(self, action, name):
        epoch = read_epoch()
        id = f"{self.host}-{next(self.numbers)}"
        key = f"kv/{epoch}/{name}"
        # The call is recorded first, because a write can take effect although its client never sees a response.
        append("history", f"call {id} {time.monotonic_ns()} {key} {action} {self.session}")
        result = self.read(key) if action == "read" else self.write(action, key, id)
        if epoch != "restoring" and epoch == read_epoch():
            append("history", f"return {id} {time.monotonic_ns()} {result}")

    def read(self, key):
        entries = self.agent.call("GET", f"/v1/kv/{key}?consistent", accept=(200, 404)).json
        return (
            f"{base64.b64decode(entries[0]['Value']).decode()} {entries[0].get('Session', '-')}" if entries else "- -"
        )

    def write(self, action, key, value):
        query = "" if action == "put" else f"?{action}={self.session}"
        return self.agent.call("PUT", f"/v1/kv/{key}{query}", value).json
