"""The application that runs beside every production agent, and what the agents have told it."""

import contextlib
import itertools
import threading
from dataclasses import dataclass, field

from accidents.host import REQUEST_SECONDS, log_step
from harness.agents import CONNECTION_ERRORS
from harness.clusters import try_write
from harness.waiting import run_in_background, wait_until

KEY_PREFIX = "app/"
OLD_KEYS = frozenset(f"{KEY_PREFIX}old/{it}" for it in range(20))
PAUSE_SECONDS = 0.5

# The session has no TTL and no check, and its node has no agent. No accident is therefore a reason to end it.
LOCK_NODE = {"Node": "application", "Address": "192.0.2.1"}
SESSION = {"Node": "application", "Checks": [], "NodeChecks": []}


@dataclass
class History:
    """The keys whose writes were acknowledged, and the agents that granted the lock although it had a holder."""

    keys: set = field(default_factory=set)
    second_grants: list = field(default_factory=list)


class Application:
    """Writes a new key twice a second through each agent, and takes the lock if it looks free.

    The first holder never releases the lock, so every later grant makes a second holder.
    """

    def __init__(self):
        self.history = History()
        self._is_started = False
        self._stopping = threading.Event()
        self._workers = []

    def add_host(self, host):
        self._workers.append(run_in_background(lambda: self._run(host)))

    def start(self, agent):
        """Writes the old keys and takes the lock through the agent. All production hosts then begin to write."""
        for key in OLD_KEYS:
            wait_until(lambda: try_write(agent, key), f"{agent.node} writes {key}")
        session = wait_until(lambda: _create_session(agent), "the first holder gets a session")
        wait_until(lambda: _acquire_lock(agent, session), "the first holder gets the lock")
        self._is_started = True

    def wait_for_write(self, host):
        """Waits until the host acknowledges one more write."""

        def count_writes():
            return sum(it.startswith(_build_prefix(host)) for it in self.history.keys.copy())

        before = count_writes()
        wait_until(lambda: count_writes() > before, f"the application writes through {host.node}")

    def accept_loss(self):
        """The operator has knowingly returned to an earlier state. Only requests that begin from now on count."""
        log_step("The operator accepts the loss")
        self.history = History()

    def stop(self):
        """Waits for the last requests, and raises the error of a worker that has failed."""
        self._stopping.set()
        for worker in self._workers:
            worker.result()

    def _run(self, host):
        numbers = itertools.count()
        while not self._stopping.wait(PAUSE_SECONDS):
            if self._is_started and host.is_production and host.should_run:
                _use_agent(host, f"{_build_prefix(host)}{next(numbers)}", self.history)


def _build_prefix(host):
    """The attribute `name` stays the same when the node is renamed."""
    return f"{KEY_PREFIX}new/{host.name}/"


def _use_agent(host, key, history):
    if not try_write(host, key, REQUEST_SECONDS):
        return
    history.keys.add(key)
    (lock,) = host.read("/v1/kv/lock") or [{}]
    if not lock.get("Session") and (session := _create_session(host)) and _acquire_lock(host, session):
        history.second_grants.append(host.node)
        log_step(f"{host.node} grants the lock to a second holder")


def _create_session(agent):
    _try_put(agent, "/v1/catalog/register", LOCK_NODE)
    return (_try_put(agent, "/v1/session/create", SESSION) or {}).get("ID")


def _acquire_lock(agent, session):
    return _try_put(agent, f"/v1/kv/lock?acquire={session}")


def _try_put(agent, path, body=None):
    with contextlib.suppress(*CONNECTION_ERRORS):  # Requests fail during an accident.
        response = agent.put(path, body, timeout=REQUEST_SECONDS)
        if response.status == 200:
            return response.json
    return None
