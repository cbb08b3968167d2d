"""Agents with the memory of a container, the cluster that the hostile loads run against, and the probe."""

import base64
import collections
from concurrent.futures import ThreadPoolExecutor

import memory_limits
import pki
from acl import *
from cluster import background, leader
from mesh import *

signal.alarm(0)  # The field cases have a time limit, and this test has none.
Lost = collections.namedtuple("Lost", "text status", defaults=[0])
READ_ALL = 'service_prefix "" { policy = "read" }\nnode_prefix "" { policy = "read" }\n'
_connections = threading.local()


class Failure(Exception):
    """Ends a row of the table."""


def need(held, what):
    if not held:
        raise Failure(what)


def within(seconds, condition):
    end = time.monotonic() + seconds
    while not (value := condition()) and time.monotonic() < end:
        time.sleep(0.5)
    return value


def call(agent, method, path, body=None, token=ROOT, source="127.0.0.1"):
    """Sends a request over a connection that the thread keeps. The status is 0 if the connection breaks."""
    key = (agent.process.pid, source)
    connection = vars(_connections).setdefault(
        key, http.client.HTTPConnection(agent.host, 8500, timeout=100, source_address=(source, 0))
    )
    try:
        connection.request(
            method, path, body if body is None or isinstance(body, (bytes, str)) else json.dumps(body), token
        )
        return Answer(connection.getresponse())
    except (OSError, http.client.HTTPException) as broken:
        connection.close()
        return Lost(repr(broken))


def all_succeed(send, items, threads=16):
    with ThreadPoolExecutor(threads) as pool:
        failed = [it for it in pool.map(send, items) if it.status != 200]
    need(not failed, f"{len(failed)} requests failed, for example with {failed[:1]}")


class LimitedAgent(AclAgent):
    """An agent with the memory of a container of `mib` MiB. None is no limit."""

    def __init__(self, mib, *flags, config, **more):
        self.mib, self.has_acls = mib, "acl" in config
        super().__init__(*flags, config=config, **more)

    def launcher(self):
        return memory_limits.launcher(self.mib) if self.mib else []

    def is_running(self):
        return self.process.poll() is None


def start(which, mib, config=None, join=0, **more):
    config = {**GRPC_PORT, "telemetry": {"prometheus_retention_time": "1h", "disable_hostname": True}, **(config or {})}
    return LimitedAgent(mib, "-retry-join", address(join), "-retry-interval", "1s", which=which, config=config, **more)


def start_servers(mib, config):
    """Starts three servers, and returns them with the leader first."""
    servers = [start(n, mib, config, role=("-server", "-bootstrap-expect", "3"), wait=False) for n in range(3)]
    need(until(lambda: all(it.ready() for it in servers)), "the servers formed no cluster")
    first = leader(servers)
    return sorted(servers, key=lambda it: it is not first)


def create_tokens(agent, count, rules):
    body = {"Policies": [{"ID": agent.policy(rules)["ID"]}]}
    return [header(agent.manage("PUT", "/v1/acl/token", body)) for _ in range(count)]


def processor_seconds(agent):
    user, system = open(f"/proc/{agent.process.pid}/stat").read().rsplit(")", 1)[1].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def resident_mib(agent, field="VmHWM"):
    """Reads a field of /proc/PID/status. The default is the peak of the resident memory."""
    return int(re.search(rf"{field}:\s*(\d+)", open(f"/proc/{agent.process.pid}/status").read())[1]) >> 10


def metrics(agent):
    return call(agent, "GET", "/v1/agent/metrics?format=prometheus").text


def gauge(agent, name):
    found = re.search(rf"^\w*{name}\w*(?:\{{.*\}})? (\S+)", metrics(agent), re.M)
    need(found, f"{agent.node} did not report the metric {name}")
    return float(found[1])


def rejections(agent):
    return {
        reason
        for reason, count in re.findall(r'overload_rejected\w*\{.*?reason="(\w+)".*?\} (\S+)', metrics(agent))
        if float(count)
    }


def register(agent, node, service, token=ROOT, **more):
    return call(
        agent, "PUT", "/v1/catalog/register", {"Node": node, "Address": "10.0.0.1", "Service": service, **more}, token
    )


def register_like_nomad(agent, name, n, token=ROOT):
    """An instance with 12 tags for Traefik and two checks. Each node has 20 instances."""
    id = f"_nomad-task-{n:036}-group-{name}-http"
    tags = [f"traefik.http.routers.frontend-{it}.rule=Host(`shop{it}.example.com`)" for it in range(12)]
    checks = [
        {
            "CheckID": f"_nomad-check-{kind}{n:032}",
            "Name": kind,
            "ServiceID": id,
            "Status": "passing",
            "Output": "200 OK " * 10,
        }
        for kind in ("live", "ready")
    ]
    return register(
        agent, f"host{n // 20}", {"ID": id, "Service": name, "Tags": tags, "Port": 8080}, token, Checks=checks
    )


def proxy_of(name, upstreams=(), **more):
    listed = [{"DestinationName": it, "LocalBindPort": 9000 + n} for n, it in enumerate(upstreams)]
    return {
        "Kind": "connect-proxy",
        "Service": f"{name}-proxy",
        "Port": 20000,
        "Proxy": {"DestinationServiceName": name, "Upstreams": listed, **more},
    }


@functools.cache
def security():
    pki.issue("root", "root", pki.AUTHORITY)
    pki.issue("agent", "agent", "subjectAltName=DNS:server.dc1.consul", issuer="root")
    return {
        "tls": {"defaults": {**pki.files("agent"), "verify_incoming": True, "verify_outgoing": True}},
        "encrypt": base64.b64encode(os.urandom(32)).decode(),
        "ports": {"grpc": 8502, "https": pki.HTTPS},
    }


class Cluster:
    """Three servers and a client agent with 512 MiB each, with mTLS and a gossip key."""

    def __init__(self, has_acls):
        self.has_acls = has_acls
        config = {**security(), **(acl_config() if has_acls else {})}
        self.servers = start_servers(512, config)
        self.client = start(3, 512, config, role=())
        self.agents = [*self.servers, self.client]
        self.leader, self.follower, _ = self.servers

    def token(self, rules):
        return header(self.leader.token(rules)) if self.has_acls else {"X-Consul-Token": ""}

    def terms(self):
        return [it.manage("GET", "/v1/agent/self")["Stats"]["raft"]["term"] for it in self.servers]

    def findings(self):
        got = call(self.client, "GET", "/v1/praetor/status")
        if got.status != 200:
            return [got.text]
        # The loads register services and nodes with failing checks, which say nothing about the agents.
        of_agents = [it for it in got.json["Findings"] if "Service" not in it and "Node" not in it]
        return [
            it["Problem"]
            for it in of_agents
            if it["Kind"] in ("overload", "memory", "state-quota") or it["Severity"] == "critical"
        ]

    def rejections(self):
        return sorted(set().union(*map(rejections, self.agents)))

    def restart(self):
        for it in self.servers:
            it.stop(signal.SIGKILL)
        for it in self.servers:
            it.start(wait=False)
        return within(
            180, lambda: all(call(it, "GET", "/v1/kv/probe/key?consistent").status == 200 for it in self.servers)
        )


class QuickEnvoy(Envoy):
    """Acknowledges all resources, but decodes only small listeners. Python would need minutes for the others."""

    def take(self, response):
        is_wanted = lambda resource: len(resource) < 100_000 and URLS["listeners"].encode() in resource
        super().take([(number, value) for number, value in response if number != 2 or is_wanted(value)])


class Probe:
    """Writes, reads and renews a session at the leader and at the client agent, and follows a proxy at the leader."""

    SOURCE, SECONDS_MAX = "127.9.2.1", 2

    def __init__(self, cluster):
        self.cluster, self.calls, self.failures, self.slowest, self.stopping = cluster, 0, [], 0, threading.Event()
        self.token = cluster.token(
            READ_ALL
            + 'key_prefix "probe/" { policy = "write" }\nsession_prefix "" { policy = "write" }\nservice_prefix "probe" { policy = "write" }'
        )
        cluster.leader.manage("PUT", "/v1/kv/probe/key", "0" * 16)
        self.session = cluster.client.manage("PUT", "/v1/session/create", {"TTL": "30s"})["ID"]
        self.write_intentions({"*": "allow"})
        # The proxy is transparent, so its configuration includes the hostile services.
        register(cluster.leader, "probe", proxy_of("probe", Mode="transparent"))
        self.proxy = QuickEnvoy(cluster.leader, "probe-proxy", "probe", self.token["X-Consul-Token"])
        need(within(60, lambda: self.proxy.listener("public_listener")), "the probe's proxy got no listener")

    def start(self):
        self.threads = [
            background(lambda agent=agent: self.repeat(agent)) for agent in (self.cluster.leader, self.cluster.client)
        ]

    def stop(self):
        self.stopping.set()
        for join in self.threads:
            join()

    def repeat(self, agent):
        while not self.stopping.wait(0.2):
            for request in (
                ("PUT", "/v1/kv/probe/key", os.urandom(16)),
                ("GET", "/v1/kv/probe/key", None),
                ("PUT", f"/v1/session/renew/{self.session}", None),
            ):
                began = time.monotonic()
                got = call(agent, *request, self.token, self.SOURCE)
                took = time.monotonic() - began
                self.calls, self.slowest = self.calls + 1, max(self.slowest, took)
                if got.status != 200 or took > self.SECONDS_MAX:
                    self.failures.append(
                        f"{request[0]} {request[1][:17]} at {agent.node} after {took:.1f} s: {got.status} {got.text[:150]}"
                    )

    def share(self):
        return 1 - len(self.failures) / self.calls

    def write_intentions(self, sources):
        listed = [{"Name": name, "Action": action} for name, action in sources.items()]
        return call(
            self.cluster.leader, "PUT", "/v1/config", {"Kind": "service-intentions", "Name": "probe", "Sources": listed}
        )

    def gets_deny(self, seconds):
        self.write_intentions({"*": "allow", "intruder": "deny"})
        return within(seconds, lambda: "intruder" in str(self.proxy.listener("public_listener")))

    def grows_state(self):
        return (
            call(self.cluster.client, "PUT", "/v1/kv/probe/new", "x" * 100_000, self.token, self.SOURCE).status == 200
        )
