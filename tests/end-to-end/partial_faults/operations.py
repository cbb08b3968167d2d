"""What applications do with the cluster.

An operation is a function that gets a name which no earlier attempt has used. It returns None if the attempt has
succeeded, and otherwise the reason for the failure.
"""

import contextlib
import time

from harness.agents import CONNECTION_ERRORS
from harness.waiting import happens_within, run_in_background, wait_until

REQUEST_SECONDS_MAX = 5
CHANGE_SECONDS_MAX = 10
# This is longer than the default wait time of a blocking query, so the test never gives up before the agent does.
LONG_TIMEOUT_SECONDS = 400
# This value needs several full packets.
VALUE = "v" * 4000


def build_operations(cluster):
    """Prepares the cluster, and returns the operations by their names."""
    cluster.healthy[0].manage("PUT", "/v1/kv/fixed", VALUE)
    return (
        _build_requests(cluster)
        | _build_watches(cluster)
        | _build_authorization(cluster)
        | _build_remote_requests(cluster)
        | _build_replication(cluster)
    )


def _build_requests(cluster):
    busy = cluster.busy
    session = busy.manage("PUT", "/v1/session/create", {"TTL": "1h", "Checks": []})["ID"]
    return {
        "write": expect_response(lambda _: busy.put("/v1/kv/busy", VALUE)),
        "read": expect_response(lambda _: busy.get("/v1/kv/fixed")),
        "renew": expect_response(lambda _: busy.put(f"/v1/session/renew/{session}")),
        "leaf": expect_response(lambda name: busy.get(f"/v1/agent/connect/ca/leaf/{name}")),
        "write elsewhere": expect_response(lambda _: cluster.elsewhere.put("/v1/kv/elsewhere", VALUE)),
    }


def _build_watches(cluster):
    source, quiet = cluster.healthy[0], cluster.quiet
    keys = Watcher(quiet, "/v1/kv/watched/?keys")
    instances = Watcher(quiet, "/v1/health/service/web?passing")
    return {
        "KV watch": expect_change(lambda name: source.put(f"/v1/kv/watched/{name}"), keys.has_seen),
        "health watch": expect_change(lambda name: _register(source, "web", name), instances.has_seen),
        "DNS": expect_change(
            lambda name: _register(source, name, name),
            lambda name: quiet.resolve("+time=2", f"{name}.service.consul"),
        ),
    }


def _build_authorization(cluster):
    source = cluster.healthy[0]
    domain = wait_until(lambda: (source.try_get("/v1/connect/ca/roots") or {}).get("TrustDomain"), "the CA is ready")

    def authorize(name):
        call = {"Target": "db", "ClientCertURI": f"spiffe://{domain}/ns/default/dc/dc1/svc/{name}"}
        response = cluster.quiet.request("POST", "/v1/agent/connect/authorize", call, timeout=2)
        return response.json["Authorized"] if response.status == 200 else None

    wait_until(lambda: create_intention(source, "*", "allow").status == 200, "the cluster accepts intentions")
    wait_until(lambda: authorize("any"), "a source without a deny intention is allowed", retry_on=CONNECTION_ERRORS)
    return {
        "deny intention": expect_change(
            lambda name: create_intention(source, name, "deny"), lambda name: authorize(name) is False
        )
    }


def _build_remote_requests(cluster):
    remote = cluster.remote
    _register(cluster.healthy[0], "api", "api").require_ok()
    query = {"Name": "api", "Service": {"Service": "api", "Failover": {"Datacenters": ["dc1"]}}}
    remote.manage("POST", "/v1/query", query)
    return {
        "remote read": expect_response(lambda _: remote.get("/v1/kv/fixed?dc=dc1")),
        "remote write": expect_response(lambda _: remote.put("/v1/kv/remote?dc=dc1", VALUE)),
        "failover": expect_response(lambda _: remote.get("/v1/query/api/execute"), lambda it: it.json["Nodes"]),
    }


def _build_replication(cluster):
    source = cluster.healthy[0]
    tokens = Watcher(cluster.remote, "/v1/acl/tokens?stale")
    entries = Watcher(cluster.remote, "/v1/config/service-defaults?stale")
    return {
        "token replication": expect_change(
            lambda name: source.put("/v1/acl/token", {"Description": name}), tokens.has_seen
        ),
        "config replication": expect_change(
            lambda name: source.put("/v1/config", {"Kind": "service-defaults", "Name": name}), entries.has_seen
        ),
    }


def create_intention(agent, source, action):
    """Creates an intention for the service `db`, and returns the Response."""
    intention = {"SourceName": source, "DestinationName": "db", "SourceType": "consul", "Action": action}
    return agent.request("POST", "/v1/connect/intentions", intention)


def _register(agent, service, service_id):
    instance = {"Node": "outside", "Address": "192.0.2.1", "Service": {"Service": service, "ID": service_id}}
    return agent.put("/v1/catalog/register", instance)


def expect_response(send, is_right=lambda response: True):
    """Returns an operation that succeeds if `send` returns the right Response in time."""

    def attempt(name):
        began = time.monotonic()
        try:
            response = send(name)
        except CONNECTION_ERRORS as error:
            return repr(error)
        seconds = time.monotonic() - began
        is_success = response.status == 200 and seconds <= REQUEST_SECONDS_MAX and is_right(response)
        return None if is_success else f"after {seconds:.1f} s: {response}"

    return attempt


def expect_change(write, is_visible):
    """Returns an operation that succeeds if a change becomes visible in time after `write` has been acknowledged."""

    def check(name):
        try:
            return is_visible(name)
        except CONNECTION_ERRORS:
            return False

    def attempt(name):
        try:
            response = write(name)
        except CONNECTION_ERRORS as error:
            return f"the write failed: {error!r}"
        if response.status != 200:
            return f"the write failed: {response}"
        if not happens_within(lambda: check(name), seconds=CHANGE_SECONDS_MAX, pause=1):
            return "the change was written, but did not become visible"
        return None

    return attempt


class Watcher:
    """Repeats a blocking query with the default wait time. The path must already have a query string."""

    def __init__(self, agent, path):
        self._text = ""
        run_in_background(lambda: self._follow(agent, path))

    def has_seen(self, name):
        return name in self._text

    def _follow(self, agent, path):
        index = 0
        while agent.is_running():
            with contextlib.suppress(*CONNECTION_ERRORS):  # Like any application, the watcher tries again.
                response = agent.get(f"{path}&index={index}", timeout=LONG_TIMEOUT_SECONDS)
                if response.status in (200, 404):
                    self._text = response.text
                    index = response.index
            time.sleep(0.5)


class LockHolder:
    """Holds a lock with a session of 15 s, and renews the session as Consul's Go client does."""

    def __init__(self, agent):
        self._path = f"/v1/kv/lock/{agent.node}"
        self._session = agent.manage("PUT", "/v1/session/create", {"TTL": "15s"})["ID"]
        assert agent.manage("PUT", f"{self._path}?acquire={self._session}"), "the lock is free"
        run_in_background(lambda: self._renew(agent))

    def has_lock(self, server):
        """Reads the server's own state, so that the result does not depend on a working leader."""
        return self._session in server.get(f"{self._path}?stale").text

    def _renew(self, agent):
        while agent.is_running():
            try:
                is_renewed = agent.put(f"/v1/session/renew/{self._session}", timeout=LONG_TIMEOUT_SECONDS).status == 200
            except CONNECTION_ERRORS:
                is_renewed = False
            time.sleep(7.5 if is_renewed else 1)
