"""The applications for the change stream, keys that expire and external checks. applications.py runs them."""

import contextlib
import http.client
import http.server
import json
import random
import socketserver
import threading
import time

from client import UNKNOWN, Failure, connect_agent, need, need_soon, read_epoch


class Stream:
    """Keeps a copy of a prefix from the change stream. A missed event leaves the copy wrong for many rounds."""

    pause = 2

    def __init__(self, host):
        self.agent = connect_agent("stream")
        self.copy = {}
        self.cursor = None
        self.last_error = None
        threading.Thread(target=self.follow).start()

    def follow(self):
        agent = connect_agent("stream", timeout=30)
        while True:
            try:
                with contextlib.closing(agent.connect()) as connection:
                    resume = {"Last-Event-ID": self.cursor} if self.cursor else {}
                    connection.request("GET", "/v1/praetor/watch?prefix=stream/", headers=agent.headers | resume)
                    self.read(connection.getresponse())
            except (OSError, http.client.HTTPException, Failure) as error:
                self.last_error = error  # `run` reports it if the copy falls behind.
            time.sleep(1)

    def read(self, response):
        need(response.status == 200, f"status {response.status}")
        fields = {}
        for line in response:
            if line != b"\n":
                name, _, fields[name] = line.decode().strip().partition(": ")
                continue
            data = json.loads(fields["data"])
            need(fields["event"] != "error", data)
            kept = {} if fields["event"] == "reset" else self.copy
            changed = kept | {it["Key"]: it for it in data.get("Entries", [])}
            self.copy = {key: it for key, it in changed.items() if key not in data.get("DeletedKeys", [])}
            self.cursor = fields.get("id", self.cursor)
            fields = {}

    def run(self):
        written, deleted = (f"stream/{it}" for it in random.sample(range(200), 2))
        operations = {"Verb": "set", "Key": written, "Flags": time.time_ns()}, {"Verb": "delete", "Key": deleted}
        self.agent.call("PUT", "/v1/txn", json.dumps([{"KV": it} for it in operations]))
        need_soon(self.is_current, f"the copy differs from the KV store. The stream's last error: {self.last_error!r}")

    def is_current(self):
        # A restore or a delayed write can change the prefix at any time, so each comparison reads it again.
        entries = self.agent.call("GET", "/v1/kv/stream/?recurse&consistent").json
        return self.copy == {it["Key"]: it for it in entries}


class Expiry:
    """Writes a key with a TTL, and succeeds when the key has expired. Rule 4 notices a key that never expires."""

    TTL_SECONDS = 10

    def __init__(self, host):
        self.agent = connect_agent("expiry")
        self.key = None

    def run(self):
        try:
            if not self.key:
                self.write()
            if self.agent.call("GET", f"{self.key}?consistent", accept=(200, 404)).json:
                return UNKNOWN
        except Failure:
            return UNKNOWN  # The group "requests" reports failed requests.
        self.key = None
        if self.epoch == "restoring" or self.epoch != read_epoch():
            return UNKNOWN  # A restore may have removed the key.
        age = time.time() - self.sent
        need(age >= self.TTL_SECONDS, f"the key expired after {age:.1f} s")

    def write(self):
        self.epoch = read_epoch()
        self.sent = time.time()
        key = f"/v1/kv/expiry/{self.sent}"
        self.agent.call("PUT", f"{key}?ttl={self.TTL_SECONDS}s")
        self.key = key


class External:
    """Serves a health endpoint that the leader checks. Rule 4 notices if a leader sends no probes.

    The endpoint is always healthy. Otherwise `praetor status` would report it, and that would satisfy rule 5 by mistake.
    """

    ADDRESS = "10.0.0.22"
    pause = 4

    def __init__(self, host):
        self.agent = connect_agent("external")
        # HTTPServer would look up its own host name.
        self.server = socketserver.ThreadingTCPServer((self.ADDRESS, 0), HealthEndpoint)
        self.server.is_probed = False
        threading.Thread(target=self.server.serve_forever).start()
        definition = {"HTTP": f"http://{self.ADDRESS}:{self.server.server_address[1]}/", "Interval": "2s"}
        registration = {
            "Node": "external",
            "Address": self.ADDRESS,
            "NodeMeta": {"external-node": "true"},
            "Service": {"Service": "external"},
            "Check": {"Name": "health", "ServiceID": "external", "Status": "critical", "Definition": definition},
        }
        self.agent.call("PUT", "/v1/catalog/register", registration)

    def run(self):
        try:
            checks = self.agent.call("GET", "/v1/health/checks/external?consistent").json
        except Failure:
            return UNKNOWN  # The group "requests" reports failed requests.
        need([it["Status"] for it in checks] == ["passing"], f"the check is not passing: {checks}")
        if not self.server.is_probed:
            return UNKNOWN
        self.server.is_probed = False


class HealthEndpoint(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.is_probed = True
        self.send_response_only(204)
        self.end_headers()
