"""The two datacenters of a test."""

from harness.acl import ROOT_TOKEN, build_acl_config
from harness.clusters import list_voters, start_client, start_server, transfer_leadership
from harness.faults import build_pin_rule, set_firewall
from harness.hosts import get_address, run_ip
from harness.pki import CA_EXTENSIONS, build_tls_files, issue_certificate
from harness.stalling_disk import StallingDisk
from harness.waiting import wait_until

REMOTE_HOST, BUSY_HOST, QUIET_HOST, ELSEWHERE_HOST = 10, 11, 12, 13

CONFIG = {
    **build_acl_config({"default": ROOT_TOKEN, "replication": ROOT_TOKEN}, enable_token_replication=True),
    "primary_datacenter": "dc1",
    "connect": {"enabled": True},
    "retry_interval_wan": "1s",
    # This restores the default timeouts. The harness's shorter ones would notice some of the faults sooner.
    "gossip_wan": {},
}


class Cluster:
    """The primary datacenter dc1 has `count` servers and three client agents. dc2 has the single server `remote`.

    The server `faulty` has the given role, which is "leader" or "follower". `healthy` lists the other servers of dc1.
    The client agent `busy` sends requests, and `quiet` only watches and serves DNS. These two and `remote` reach only
    the faulty server until the test replaces the firewall's rules. `elsewhere` starts at a healthy follower instead.
    """

    def __init__(self, role, small_disk, count=3, has_tls=False):
        run_ip("link set lo mtu 1500")
        self.role = role
        self.disk = StallingDisk()
        self.has_tls = has_tls
        if has_tls:
            _issue_certificates()
        self._start_servers(small_disk, count)
        self._start_callers()

    def _start_servers(self, small_disk, count):
        config = self._build_config("server.dc1")
        self.faulty = self.disk.run(lambda: start_server(0, count, config=config, data_dir=small_disk))
        self.healthy = [start_server(host, count, config=config) for host in range(1, count)]
        self.servers = [self.faulty, *self.healthy]
        for server in self.servers:
            server.wait_until_ready()
        wait_until(lambda: len(list_voters(self.faulty)) == count, f"the cluster has {count} voters")
        transfer_leadership(self.servers, self.faulty if self.role == "leader" else self.healthy[-1])

    def _start_callers(self):
        first_servers = dict.fromkeys((REMOTE_HOST, BUSY_HOST, QUIET_HOST), self.faulty)
        first_servers[ELSEWHERE_HOST] = self.healthy[0]
        set_firewall(*(build_pin_rule(get_address(host), it, self.servers) for host, it in first_servers.items()))

        config = self._build_config("server.dc2") | {"retry_join_wan": [it.address for it in self.servers]}
        self.remote = start_server(REMOTE_HOST, expect=1, join=REMOTE_HOST, dc="dc2", config=config)
        self.busy, self.quiet, self.elsewhere = (
            start_client(host, config=self._build_config("client.dc1"), wait=False)
            for host in (BUSY_HOST, QUIET_HOST, ELSEWHERE_HOST)
        )
        for agent in self.remote, self.busy, self.quiet, self.elsewhere:
            agent.wait_until_ready()

    def _build_config(self, certificate):
        if not self.has_tls:
            return CONFIG
        verification = {"verify_incoming": True, "verify_outgoing": True, "verify_server_hostname": True}
        tls = {"defaults": build_tls_files(certificate), "internal_rpc": verification}
        return CONFIG | {"tls": tls, "ports": {"grpc_tls": 8503}}


def _issue_certificates():
    issue_certificate("root", "root", CA_EXTENSIONS)
    for serial, name in enumerate(("server.dc1", "server.dc2", "client.dc1"), start=2):
        issue_certificate(name, f"{name}.consul", f"subjectAltName=DNS:{name}.consul", "root", str(serial))
