"""The hosts of one test, and the clusters from which the accidents start."""

import time

from accidents.application import Application
from accidents.host import Host, list_addresses, log_step
from harness.clusters import list_voters, try_write, wait_for_leader
from harness.waiting import wait_until

OTHER_SERVER, OTHER_CLIENT, OLD_CLIENT, NEW_CLIENT = 11, 12, 20, 21
WEB_SERVICE = {"name": "web", "port": 80, "check": {"id": "web", "ttl": "1h", "status": "passing"}}

# This is enough for gossip to notice a change, and for an election.
MISTAKE_SECONDS = 15


def let_mistake_last(seconds=MISTAKE_SECONDS):
    """Lets time pass until the operator notices. Use it only if no particular reaction of the agents is required."""
    time.sleep(seconds)


def are_voters(servers):
    """Whether each of the servers knows a leader, and has all of them as voters."""
    addresses = {it.address for it in servers}
    return all(it.read_leader() and addresses <= set(list_voters(it)) for it in servers)


def wait_for_cluster(servers):
    wait_until(
        lambda: are_voters(servers), f"{servers} form a cluster", show=lambda: [list_voters(it) for it in servers]
    )
    for server in servers:
        server.wait_until_ready()
    return servers


def wait_for_election(survivor):
    wait_until(lambda: try_write(survivor), "the remaining servers have a leader")


class Lab:
    """Starts hosts by their numbers. The server with the number 1 is named s1, and the client agent 20 is named c20.

    `old_client` is the client agent from before the accident. The client agent that starts after the accident gets
    `client_settings`.
    """

    def __init__(self):
        self.application = Application()
        self.old_client = None
        self.client_settings = {}
        self._hosts = []

    def list_production_hosts(self):
        """Returns the production hosts that should run, with the oldest first."""
        return [it for it in self._hosts if it.is_production and it.should_run]

    def list_servers(self):
        return [it for it in self.list_production_hosts() if it.is_server]

    def add_server(self, number, join=(), flags=(), is_production=True, disk=None, **settings):
        """Returns a server that has not started yet. `join` has the numbers of hosts, and `disk` is a directory."""
        settings = {"server": True, "retry_join": list_addresses(*join), **settings}
        return self._add(Host(number, f"s{number}", settings, flags, is_production, disk))

    def add_client(self, number, join, is_production=True, **settings):
        """Returns a client agent with the service `web`. The agent has not started yet."""
        settings = {"retry_join": list_addresses(*join), "service": WEB_SERVICE, **settings}
        return self._add(Host(number, f"c{number}", settings, is_production=is_production))

    def _add(self, host):
        self._hosts.append(host)
        self.application.add_host(host)
        return host

    def start_servers(self, *numbers, **settings):
        """Starts a cluster in the usual way, with `bootstrap_expect` and `retry_join` on every server."""
        join = numbers if len(numbers) > 1 else ()
        return wait_for_cluster(
            [self.add_server(it, join, bootstrap_expect=len(numbers), **settings).start() for it in numbers]
        )

    def go_live(self, **client_settings):
        """Starts the old client agent and the application."""
        self.client_settings = client_settings
        self.old_client = self.add_client(OLD_CLIENT, (1, 2, 3), **client_settings).start(wait=True)
        wait_until(lambda: self.old_client.read("/v1/health/service/web?passing"), "the service is passing")
        self.application.start(self.old_client)
        self.application.wait_for_write(self.old_client)
        log_step("The cluster is in use")

    def go_live_with_one_server(self, **settings):
        (server,) = self.start_servers(1, **settings)
        self.go_live()
        return server

    def go_live_with_three_servers(self, **settings):
        """Returns the servers with the leader last. The settings apply to the client agents too."""
        servers = self.start_servers(1, 2, 3, **settings)
        self.go_live(**settings)
        leader = wait_for_leader(servers)
        return sorted(servers, key=lambda it: it is leader)

    def go_live_with_bootstrap_server(self):
        """Returns three servers with `retry_join`, of which the first has `bootstrap = true`."""
        servers = wait_for_cluster([self.add_server(it, (1, 2, 3), bootstrap=it == 1).start() for it in (1, 2, 3)])
        self.go_live()
        return servers

    def grow_to_three_servers(self, first):
        """Returns all three servers. The first server gets the addresses of the others for its next start."""
        first.settings["retry_join"] = list_addresses(1, 2, 3)
        return wait_for_cluster([first, *(self.add_server(it, (1, 2, 3)).start() for it in (2, 3))])

    def start_other_cluster(self, **settings):
        """Returns the only server of another cluster. By default, its datacenter has the name of production's."""
        (server,) = self.start_servers(OTHER_SERVER, is_production=False, **settings)
        return server
