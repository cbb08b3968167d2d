"""The outcomes that are measured after every accident."""

import enum
import time

from accidents.application import KEY_PREFIX, OLD_KEYS
from accidents.host import REQUEST_SECONDS, log_step
from accidents.lab import NEW_CLIENT, are_voters
from harness.agents import CONNECTION_ERRORS
from harness.clusters import try_write
from harness.waiting import happens_within, run_in_background

# Some repairs run once a minute, in Consul too.
HEALING_SECONDS = 70
# If the servers have split, each side has a leader after this time. The new client agent then has a real choice.
ELECTION_SECONDS = 10
REPLICATION_SECONDS = 3


class Outcome(enum.Enum):
    CLUSTER = "All servers are voters, name the same leader, and have the same keys."
    OLD_CLIENT = "The client agent from before the accident writes to the cluster and resolves DNS."
    NEW_CLIENT = "A client agent that starts after the accident writes to the cluster and resolves DNS."
    HEALTH = "The catalog shows that the old client agent's service has failed."
    OLD_WRITES = "The cluster has every write that was acknowledged before the accident."
    NEW_WRITES = "The cluster has every write that any of its agents has acknowledged since."
    LOCK = "No agent has granted the lock to a second holder."


# An agent that has used another cluster has acknowledged writes there, and has found the lock free.
SPLIT_BRAIN = (Outcome.NEW_WRITES, Outcome.LOCK)


def measure_outcomes(lab):
    """Returns the outcomes that do not hold, and the seconds until all agents worked or the time was up."""
    log_step("The measurement of the outcomes begins")
    began = time.monotonic()
    happens_within(lambda: _is_one_cluster(lab), seconds=ELECTION_SECONDS)
    new_client = lab.add_client(NEW_CLIENT, (), **lab.client_settings)
    new_client.start(retry_join=[it.address for it in lab.list_servers()])
    failed = _wait_for_healing(
        lab,
        {
            Outcome.CLUSTER: lambda: _is_one_cluster(lab),
            Outcome.OLD_CLIENT: lambda: _uses_cluster(lab, lab.old_client),
            Outcome.NEW_CLIENT: lambda: _uses_cluster(lab, new_client),
            Outcome.HEALTH: lambda: _reports_failure(lab, lab.old_client),
        },
    )
    seconds = time.monotonic() - began

    lab.application.stop()
    history = lab.application.history
    for outcome, keys in (Outcome.OLD_WRITES, OLD_KEYS), (Outcome.NEW_WRITES, history.keys):
        if not _reaches_cluster(lab, lambda server: server.list_keys(KEY_PREFIX) >= keys, seconds=10):
            failed.add(outcome)
            missing = {it.node: len(keys - it.list_keys(KEY_PREFIX)) for it in lab.list_servers()}
            log_step(f"{outcome.name}: of {len(keys)} keys, the servers lack {missing}")
    if history.second_grants:
        failed.add(Outcome.LOCK)
    return failed, seconds


def _wait_for_healing(lab, checks):
    """Returns the outcomes that failed in both of the last two rounds, so that one slow request fails no outcome."""
    rounds = []

    def run_round():
        for host in lab.list_production_hosts():
            if not host.is_running():
                host.start()  # A service manager starts an agent that has exited.
        results = {outcome: run_in_background(check) for outcome, check in checks.items()}
        rounds.append({outcome for outcome, holds in results.items() if not holds.result()})
        return not rounds[-1]

    happens_within(run_round, seconds=HEALING_SECONDS, pause=1)
    return set.intersection(*rounds[-2:])


def _is_one_cluster(lab):
    servers = lab.list_servers()
    if len({it.read_leader() for it in servers}) != 1 or not are_voters(servers):
        return False
    keys = set().union(*(it.list_keys(KEY_PREFIX) for it in servers))
    return happens_within(lambda: all(it.list_keys(KEY_PREFIX) >= keys for it in servers), seconds=REPLICATION_SECONDS)


def _uses_cluster(lab, client):
    key = f"outcomes/{client.node}/{time.monotonic_ns()}"
    try:
        if not (try_write(client, key, REQUEST_SECONDS) and client.resolve("consul.service.consul")):
            return False
    except ConnectionError:  # The agent does not serve DNS yet.
        return False
    return _reaches_cluster(lab, lambda server: server.list_keys(key))


def _reports_failure(lab, client):
    def is_critical(server):
        checks = server.read(f"/v1/health/node/{client.node}?stale") or []
        return any((it["CheckID"], it["Status"]) == ("web", "critical") for it in checks)

    try:
        client.put("/v1/agent/check/fail/web", timeout=REQUEST_SECONDS)
    except CONNECTION_ERRORS:  # The agent does not serve HTTP yet.
        return False
    return _reaches_cluster(lab, is_critical)


def _reaches_cluster(lab, condition, seconds=REPLICATION_SECONDS):
    """Whether the condition soon holds on most servers.

    If the servers have split, only the largest group counts. Among equal groups, that is the one of the oldest server.
    """

    def holds_on_most_servers():
        groups = {}
        for server in lab.list_servers():
            groups.setdefault(server.read_leader(), []).append(server)
        servers = max(groups.values(), key=len)
        return 2 * sum(bool(condition(it)) for it in servers) > len(servers)

    return happens_within(holds_on_most_servers, seconds=seconds, pause=0.25)
