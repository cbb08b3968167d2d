"""The cluster that the hostile loads run against, and the probe that uses the cluster meanwhile."""

import os
import threading
import time

from harness.acl import READ_ALL, build_acl_config, build_token_header
from harness.waiting import run_in_background, wait_until
from harness.xds import URLS, Envoy
from overload.agents import (
    build_proxy,
    call,
    create_secure_config,
    read_rejections,
    register,
    start_agent,
    start_servers,
)


class Cluster:
    """Three servers and a client agent with 512 MiB each, with mTLS and a gossip key."""

    def __init__(self, has_acls):
        self.has_acls = has_acls
        config = {**create_secure_config(), **(build_acl_config() if has_acls else {})}
        self.servers = start_servers(512, config)
        self.client = start_agent(3, 512, config, role=())
        self.agents = [*self.servers, self.client]
        self.leader, self.follower, _ = self.servers

    def create_token_header(self, rules):
        return build_token_header(self.leader.create_token(rules)) if self.has_acls else {"X-Consul-Token": ""}

    def read_terms(self):
        return [it.manage("GET", "/v1/agent/self")["Stats"]["raft"]["term"] for it in self.servers]

    def read_findings(self):
        response = call(self.client, "GET", "/v1/praetor/status")
        if response.status != 200:
            return [response.text]
        # The loads register services and nodes with failing checks, which say nothing about the agents.
        of_agents = [it for it in response.json["Findings"] if "Service" not in it and "Node" not in it]
        return [
            it["Problem"]
            for it in of_agents
            if it["Kind"] in ("overload", "memory", "state-quota") or it["Severity"] == "critical"
        ]

    def read_rejections(self):
        return sorted(set().union(*map(read_rejections, self.agents)))

    def restart(self):
        for it in self.servers:
            it.kill()
        for it in self.servers:
            it.start(wait=False)
        wait_until(
            lambda: all(call(it, "GET", "/v1/kv/probe/key?consistent").status == 200 for it in self.servers),
            "all servers serve the probe's key after a restart",
            seconds=180,
            pause=0.5,
        )


class QuickEnvoy(Envoy):
    """Acknowledges all resources, but decodes only small listeners. Python would need minutes for the others."""

    def apply_response(self, response):
        def is_wanted(resource):
            return len(resource) < 100_000 and URLS["listeners"].encode() in resource

        super().apply_response([(number, value) for number, value in response if number != 2 or is_wanted(value)])


class Probe:
    """Writes, reads and renews a session at the leader and at the client agent, and follows a proxy at the leader."""

    SOURCE, SECONDS_MAX = "127.9.2.1", 2

    def __init__(self, cluster):
        self.cluster, self.calls, self.failures, self.slowest, self.stopping = cluster, 0, [], 0, threading.Event()
        self.token = cluster.create_token_header(
            READ_ALL
            + 'key_prefix "probe/" { policy = "write" }\nsession_prefix "" { policy = "write" }\nservice_prefix "probe" { policy = "write" }'
        )
        cluster.leader.manage("PUT", "/v1/kv/probe/key", "0" * 16)
        self.session = cluster.client.manage("PUT", "/v1/session/create", {"TTL": "30s"})["ID"]
        self.write_intentions({"*": "allow"})
        # The proxy is transparent, so its configuration includes the hostile services.
        register(cluster.leader, "probe", build_proxy("probe", Mode="transparent"))
        self.proxy = QuickEnvoy(cluster.leader, "probe-proxy", "probe", self.token["X-Consul-Token"])
        wait_until(lambda: self.proxy.get_listener("public_listener"), "the probe's proxy gets its listener", pause=0.5)

    def start(self):
        self.loops = [
            run_in_background(lambda agent=agent: self.repeat(agent))
            for agent in (self.cluster.leader, self.cluster.client)
        ]

    def stop(self):
        self.stopping.set()
        for loop in self.loops:
            loop.result()

    def repeat(self, agent):
        while not self.stopping.wait(0.2):
            for request in (
                ("PUT", "/v1/kv/probe/key", os.urandom(16)),
                ("GET", "/v1/kv/probe/key", None),
                ("PUT", f"/v1/session/renew/{self.session}", None),
            ):
                began = time.monotonic()
                response = call(agent, *request, self.token, self.SOURCE)
                took = time.monotonic() - began
                self.calls, self.slowest = self.calls + 1, max(self.slowest, took)
                if response.status != 200 or took > self.SECONDS_MAX:
                    self.failures.append(
                        f"{request[0]} {request[1][:17]} at {agent.node} after {took:.1f} s: {response.status} {response.text[:150]}"
                    )

    def get_success_rate(self):
        return 1 - len(self.failures) / self.calls

    def write_intentions(self, sources):
        listed = [{"Name": name, "Action": action} for name, action in sources.items()]
        return call(
            self.cluster.leader, "PUT", "/v1/config", {"Kind": "service-intentions", "Name": "probe", "Sources": listed}
        )

    def deny_intruder(self, seconds):
        self.write_intentions({"*": "allow", "intruder": "deny"})
        wait_until(
            lambda: "intruder" in str(self.proxy.get_listener("public_listener")),
            "the probe's proxy gets the deny intention during the load",
            seconds=seconds,
            pause=0.5,
        )

    def try_large_write(self):
        return (
            call(self.cluster.client, "PUT", "/v1/kv/probe/new", "x" * 100_000, self.token, self.SOURCE).status == 200
        )
