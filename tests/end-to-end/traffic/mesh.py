"""The processes of one scenario, and waits that fail as soon as one of those processes exits."""

import contextlib
import itertools
import os

from harness import waiting
from harness.agents import CONNECTION_ERRORS
from harness.hosts import run_ip
from harness.processes import Process
from traffic.agents import MeshAgent
from traffic.commands import run_command

# This limit is below the harness's limit, because some backends close a connection by themselves after 60 seconds.
WAIT_SECONDS = 30
# A condition raises these errors while a port is still closed, or while a response still lacks a value.
NOT_READY = (*CONNECTION_ERRORS, LookupError, TypeError)


class Mesh:
    """Use this class in a `with` statement, inside a sandbox whose directory is the working directory.

    `binary` provides the proxies and the agents. `agent_binary` replaces the agents, and `envoy` replaces the proxies.
    """

    def __init__(self, binary, agent_binary=None, envoy=None, wait_seconds=WAIT_SECONDS):
        self.binary = binary
        self.agent_binary = agent_binary or binary
        self.envoy = envoy
        self.wait_seconds = wait_seconds
        self.numbers = itertools.count(1)  # These numbers make addresses, ports and file names unique.
        self.processes = set()  # These processes must keep running.
        self.excused_failures = []

    def __enter__(self):
        run_ip("addr add 10.77.0.254/16 dev lo", "route add default dev lo src 10.77.0.254")
        return self

    def __exit__(self, *_):
        # The sandbox does not find the processes in the further network namespaces of a scenario.
        for process in self.processes:
            process.kill()

    def start_agent(self, datacenter="dc1", wait=True, **options):
        return MeshAgent(self, datacenter, **options).start(wait)

    def start_pair(self, protocol="tcp", **options):
        """Starts the services web and api with sidecars. Returns the agent, api, and web's upstream for api."""
        agent = self.start_agent()
        agent.set_protocol(protocol)
        api = agent.add_service("api", **options)
        return agent, api, agent.add_service("web", ["api"]).get_upstream("api")

    def start_process(self, name, command, log=None, **options):
        """By default, all processes with this name write to NAME.log."""
        process = Process(name, command, log=os.path.abspath(log or f"{name}.log"), **options).start()
        self.processes.add(process)
        return process

    def kill(self, process):
        self.processes.remove(process)
        process.kill()

    def wait_for_exit(self, process):
        """Returns the exit code."""
        self.processes.remove(process)
        waiting.wait_until(lambda: not process.is_running(), f"{process.name} exits", seconds=self.wait_seconds)
        return process.popen.returncode

    def assert_running(self):
        for process in self.processes:
            process.assert_running()

    def wait_until(self, condition, what, seconds=None):
        __tracebackhide__ = True
        seconds = seconds or self.wait_seconds
        return waiting.wait_until(self._guard(condition), what, seconds=seconds, retry_on=NOT_READY)

    def wait_for_value(self, read, expected, what, seconds=None):
        __tracebackhide__ = True
        seconds = seconds or self.wait_seconds
        waiting.wait_for_value(self._guard(read), expected, what, seconds=seconds, retry_on=NOT_READY)

    def _guard(self, read):
        def read_while_running():
            self.assert_running()
            return read()

        return read_while_running

    def wait_for_outcome(self, target, outcome, path="/", headers=(), what=None, seconds=None, **options):
        """Waits until a series of requests has only this outcome (see `Reply`), or exactly this set of outcomes."""
        __tracebackhide__ = True
        expected = outcome if isinstance(outcome, set) else {outcome}
        count = 4 if len(expected) == 1 else 10 * len(expected)

        def send_series():
            first = target.fetch_outcome(path, headers, **options)
            if first not in expected:
                return {first}
            return {first, *target.count(count, path, headers, **options)}

        what = what or f"requests for {path} at {target.address} have the outcomes {expected}"
        self.wait_for_value(send_series, expected, what, seconds)

    def excuse_consul(self):
        """Encloses an assertion that is known to fail with the agents of Consul 1.16.4."""
        is_other = self.agent_binary != self.binary or self.envoy
        return self._excuse(is_other and "praetor" not in run_command(self.agent_binary, "version").lower())

    def excuse_envoy(self):
        """Encloses an assertion that is known to fail with Envoy."""
        return self._excuse(self.envoy)

    @contextlib.contextmanager
    def _excuse(self, is_excused):
        try:
            yield
        except AssertionError as error:
            if not is_excused:
                raise
            self.excused_failures.append(str(error).splitlines()[0])
