"""The agents and the proxies of a stress scenario. All calls block, so run them in a thread."""

import contextlib
import os
import re
from pathlib import Path

from harness.agents import CONNECTION_ERRORS
from harness.waiting import wait_until
from traffic.agents import allow, deny
from traffic.commands import run_command
from traffic.stress.guard import build_tls_guard
from traffic.stress.plan import RETRIES, ROUTE_TIMEOUT
from traffic.wire import Target

APPLICATION = ("127.0.0.1", 8080)
ENTRANCE = ("127.0.0.1", 9000)  # The upstream's local port, or the port of a gateway's listener.
PUBLIC_PORT = ("127.0.0.1", 21000)
DISTANT_PORT = ("127.0.0.1", 21005)  # Where the sidecar listens if a relay has its public port.
GATEWAY = ("10.77.2.1", 8443)
HOST = "api.example.test"
DRAIN_SECONDS = 20

# The traffic stays far below these limits, unless a proxy forgets to release a failed request.
LIMITS = {"MaxConnections": 200, "MaxPendingRequests": 200, "MaxConcurrentRequests": 200}

# Since version 2.34, glibc has its heap checks in a separate library.
HEAP_CHECKS = {"MALLOC_PERTURB_": "165", "MALLOC_CHECK_": "3", "LD_PRELOAD": "libc_malloc_debug.so.0"}


class Proxy:
    """A sidecar or a gateway. `process` is its newest process, and None in the middle of `crash`."""

    def __init__(self, agent, name, flags, environment):
        self.name = name
        self._agent = agent
        self._flags = [*flags, "-drain-time", f"{DRAIN_SECONDS}s"]
        self._environment = environment
        self._start()

    def wait_until_ready(self):
        command = self.process.command
        admin = Target(("127.0.0.1", int(command[command.index("-admin-bind") + 1].split(":")[1])), host="127.0.0.1")
        wait_until(lambda: admin.get("/ready").status == 200, f"{self.name} is ready", retry_on=CONNECTION_ERRORS)

    def upgrade(self):
        """Replaces the process as the guide describes, and returns the old process's exit code."""
        old = self.process
        self._start()
        self.wait_until_ready()
        self._agent.mesh.processes.remove(old)
        return old.stop()

    def crash(self):
        """Kills the process, and starts a new one."""
        old, self.process = self.process, None
        self._agent.mesh.kill(old)
        self._start()
        self.wait_until_ready()

    def has_exited(self):
        process = self.process
        return process is not None and not process.is_running()

    def measure_memory(self):
        """Returns the anonymous resident memory in MiB."""
        return round(self.process.read_memory_mib("RssAnon"))

    def list_sockets(self):
        """Returns the inodes of the process's sockets."""
        inodes = set()
        for descriptor in Path(f"/proc/{self.process.pid}/fd").iterdir():
            with contextlib.suppress(FileNotFoundError):  # The descriptor was closed meanwhile.
                inodes.update(re.findall(r"socket:\[(\d+)]", os.readlink(descriptor)))
        return inodes

    def _start(self):
        self.process = self._agent.start_proxy(self.name, self._flags, env=self._environment)


class Deployment:
    """Connects `entrance` to APPLICATION, on one of the paths that the README lists."""

    def __init__(self, mesh, path, protocol, uses_guard):
        self.path = path
        self.protocol = protocol
        self.uses_guard = uses_guard
        self.proxies = []
        self._mesh = mesh
        self._environment = {**HEAP_CHECKS, **(build_tls_guard() if uses_guard else {})}

        self.agent = mesh.start_agent(persistent=True, primary_datacenter="dc1")
        self.agent.set_protocol(protocol)
        self.agent.write_config("service-defaults", "web", UpstreamConfig={"Defaults": {"Limits": LIMITS}})
        self.write_intentions()
        self.write_routes()
        self._add_destination()
        self._add_source()
        for proxy in self.proxies:
            proxy.wait_until_ready()

    @property
    def entrance(self):
        return (GATEWAY[0], ENTRANCE[1]) if self.path in ("ingress", "api-gateway") else ENTRANCE

    def write_intentions(self, version=0):
        """Every version allows web, and denies /denied and all other services. Odd versions deny /toggled too."""
        web = "allow"
        if self.protocol != "tcp":
            denied = ["/denied", "/toggled"] if version % 2 else ["/denied"]
            web = [*(deny(PathPrefix=it) for it in denied), allow(PathPrefix="/")]
        self.agent.set_intentions("api", {"web": web, f"other-{version}": "allow", "*": "deny"})

    def write_routes(self, version=0):
        """Each version changes the upstream's cluster and its routes, but not their effect."""
        self.agent.write_config("service-resolver", "api", ConnectTimeout=f"{10 + version % 5}s")
        if self.protocol != "tcp" and self.path != "api-gateway":
            self.agent.set_routes(
                "api",
                ({"PathPrefix": "/retry"}, {"NumRetries": RETRIES, "RetryOn": ["5xx", "reset", "unavailable"]}),
                ({"PathPrefix": "/timeout"}, {"RequestTimeout": f"{ROUTE_TIMEOUT}s"}),
                ({"PathPrefix": "/"}, {"RequestHeaders": {"Set": {"x-version": str(version)}}}),
            )

    def rotate_ca(self):
        key = run_command("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout")
        configuration = {"Provider": "consul", "Config": {"PrivateKey": key, "CSRMaxPerSecond": 0}}
        self.agent.manage("PUT", "/v1/connect/ca/configuration", configuration)

    def restart_agent(self):
        self._mesh.kill(self.agent)
        self.agent.start()

    def count_sockets(self):
        """For each proxy, counts the sockets that neither listen nor lead to an agent or to another proxy."""
        owned = {proxy.name: proxy.list_sockets() for proxy in self.proxies}
        tables = [Path(f"/proc/net/{name}").read_text().splitlines()[1:] for name in ("tcp", "tcp6")]
        rows = [line.split() for table in tables for line in table]
        lasting = {f"{port:04X}" for port in (8500, 8502, GATEWAY[1], PUBLIC_PORT[1], DISTANT_PORT[1])}
        established, listening = "01", "0A"
        expected = {
            inode
            for _, local, remote, state, _, _, _, _, _, inode, *_ in rows
            if state == listening or (state == established and {local[-4:], remote[-4:]} & lasting)
        }
        return {name: len(inodes - expected) for name, inodes in owned.items()}

    def _add_destination(self):
        agent = self.agent
        if self.path == "terminating":
            _register(agent, "api", APPLICATION[1])
            agent.write_config("terminating-gateway", "exit", Services=[{"Name": "api"}])
            self._add_gateway(agent, "terminating", "exit")
            return
        if self.path == "mesh-gateway":
            federation = {"primary_datacenter": "dc1", "retry_join_wan": [agent.address], "retry_interval_wan": "1s"}
            agent = self._mesh.start_agent("dc2", persistent=True, **federation)
            wait_until(lambda: agent.try_get("/v1/config/service-intentions/api"), "dc2 has the intentions")
            self._add_gateway(agent, "mesh", "crossing")
        config = {"bind_port": DISTANT_PORT[1]} if self.path == "distant" else {}
        self._add_sidecar(agent, "api", APPLICATION[1], PUBLIC_PORT[1], Config=config)

    def _add_source(self):
        listener = {"Port": ENTRANCE[1], "Protocol": self.protocol}
        if self.path == "ingress":
            service = {"Name": "api"} if self.protocol == "tcp" else {"Name": "api", "Hosts": [HOST]}
            self.agent.write_config("ingress-gateway", "web", Listeners=[{**listener, "Services": [service]}])
            self._add_gateway(self.agent, "ingress", "web")
        elif self.path == "api-gateway":
            self.agent.write_config("api-gateway", "web", Listeners=[{**listener, "Name": "main"}])
            parents = [{"Kind": "api-gateway", "Name": "web"}]
            self.agent.write_config("http-route", "api", Parents=parents, Rules=[{"Services": [{"Name": "api"}]}])
            self._add_gateway(self.agent, "api", "web")
        else:
            upstream = {"DestinationName": "api", "LocalBindPort": ENTRANCE[1]}
            if self.path == "mesh-gateway":
                upstream.update(Datacenter="dc2", MeshGateway={"Mode": "remote"})
            self._add_sidecar(self.agent, "web", 8081, 21001, Upstreams=[upstream])

    def _add_sidecar(self, agent, name, port, public_port, **proxy):
        sidecar = {"Port": public_port, "Checks": [{"TTL": "24h", "Status": "passing"}], "Proxy": proxy}
        _register(agent, name, port, Connect={"SidecarService": sidecar})

        # Only an update is kept across a restart of the agent. The registered status is not.
        agent.manage("PUT", f"/v1/agent/check/pass/service:{name}-sidecar-proxy")
        self.proxies.append(Proxy(agent, f"{name}-sidecar", ["-sidecar-for", name], self._environment))

    def _add_gateway(self, agent, kind, name):
        addresses = {"wan": {"Address": GATEWAY[0], "Port": GATEWAY[1]}}
        _register(agent, name, GATEWAY[1], Kind=f"{kind}-gateway", Address=GATEWAY[0], TaggedAddresses=addresses)
        flags = ["-gateway", kind, "-proxy-id", name, "-service", name]
        self.proxies.append(Proxy(agent, f"{kind}-gateway", flags, self._environment))


def _register(agent, name, port, **fields):
    agent.manage("PUT", "/v1/agent/service/register", {"Name": name, "Address": "127.0.0.1", "Port": port, **fields})
