"""Agents, with clients for their HTTP API, their DNS interface and the command line."""

import contextlib
import http.client
import json
import subprocess
from dataclasses import dataclass, field

from harness.files import encode, get_binary, make_directory, write_file
from harness.hosts import get_address
from harness.processes import Process, build_environment
from harness.waiting import WAIT_SECONDS, wait_until

SINGLE_SERVER = ("-server", "-bootstrap-expect", "1")
# What a request raises if the agent does not listen, does not respond in time, or closes the connection.
CONNECTION_ERRORS = (OSError, http.client.HTTPException)


class AgentProcess(Process):
    """Runs `BINARY agent FLAGS` with exactly the given flags. Most tests use `Agent` instead.

    `address` and `http_port` say where those flags make the agent listen. `launcher` is a command that runs the agent's
    command line, for example with a memory limit. The other options are those of `Process`.
    """

    def __init__(self, name, flags, *, address="127.0.0.1", http_port=8500, binary=None, launcher=(), **options):
        self.binary = binary or get_binary()
        super().__init__(name, [self.binary, "agent"], **options)
        self.flags = flags
        self.address = address
        self.http_port = http_port
        self.launcher = launcher

    @property
    def management_headers(self):
        """The HTTP headers that permit everything."""
        return {}

    def build_command(self):
        return [*self.launcher, *self.command, *self.build_flags()]

    def build_flags(self):
        return self.flags

    def start(self, wait=True):
        """Starts the agent, and returns it. With `wait`, this method returns only when the agent is ready."""
        super().start()
        if wait:
            self.wait_until_ready()
        return self

    def wait_until_ready(self):
        def is_ready():
            self.assert_running()
            return self.is_ready()

        wait_until(is_ready, f"the agent {self.name} becomes ready")

    def is_ready(self):
        """Whether the agent knows a leader."""
        return bool(self.try_get("/v1/status/leader"))

    def request(self, method, path, body=None, headers=None, timeout=WAIT_SECONDS):
        """Sends one request over a new connection, and returns the Response. `encode` converts the body."""
        content = b"" if body is None else encode(body)
        connection = http.client.HTTPConnection(self.address, self.http_port, timeout=timeout)
        with contextlib.closing(connection):
            connection.putrequest(method, path, skip_accept_encoding=True)
            for name, value in (headers or {}).items():
                connection.putheader(name, value)
            if body is not None or method in ("PUT", "POST"):
                connection.putheader("Content-Length", str(len(content)))
            connection.endheaders(content)
            return Response(connection.getresponse())

    def get(self, path, **options):
        return self.request("GET", path, **options)

    def put(self, path, body=None, **options):
        return self.request("PUT", path, body, **options)

    def try_get(self, path, **options):
        """Returns the JSON of a response with status 200. Returns None for another status or a failed connection."""
        try:
            response = self.get(path, **options)
        except CONNECTION_ERRORS:
            return None
        return response.json if response.status == 200 else None

    def manage(self, method, path, body=None):
        """Sends a request with all permissions, and returns the response's JSON. Any status but 200 fails the test."""
        response = self.request(method, path, body, self.management_headers)
        if response.status != 200:
            raise AssertionError(f"{method} {path} failed at {self.name}: {response}")
        return response.json if response.body else None

    def dig(self, *query):
        """Returns the output of dig(1) for a DNS query to port 8600. Raises ConnectionError if no response comes."""
        command = ["dig", f"@{self.address}", "-p", "8600", f"+time={WAIT_SECONDS}", "+tries=1", *query]
        result = subprocess.run(command, capture_output=True, text=True)
        if result.returncode != 0:
            raise ConnectionError(f"{self.name} did not respond to {query}: {result.stdout}{result.stderr}")
        return result.stdout

    def resolve(self, *query):
        """Returns the data of each record in the answer section."""
        return self.dig("+short", *query).splitlines()

    def run_cli(self, *arguments, input=b"", env=None):
        """Runs a command of the executable against this agent, and returns the CommandResult."""
        result = subprocess.run(
            [self.binary, *arguments],
            input=encode(input),
            capture_output=True,
            timeout=WAIT_SECONDS,
            env=build_environment({"CONSUL_HTTP_ADDR": f"{self.address}:{self.http_port}", **(env or {})}),
        )
        out, err = (it.decode(errors="replace") for it in (result.stdout, result.stderr))
        return CommandResult(result.returncode, out, err, result.stdout)


class Agent(AgentProcess):
    """An agent on the host with the number `host`, with its own directories. By default, it is a single server.

    `role` replaces the flags of a single server. `config` is the content of a config file with the extension `suffix`.
    Without `bind`, the agent gets no flags for its addresses. The constructor starts the agent, unless `start` is false.
    """

    def __init__(
        self,
        *flags,
        host=0,
        node=None,
        role=SINGLE_SERVER,
        config=None,
        suffix="json",
        data_dir=None,
        bind=True,
        start=True,
        wait=True,
        **options,
    ):
        self.node = node or f"n{host}"
        super().__init__(self.node, flags, address=get_address(host), **options)
        self.role = role
        self.bind = bind
        self.data_dir = data_dir or make_directory()
        self.config_dir = make_directory()
        if config is not None:
            self.configure(config, suffix)
        if start:
            self.start(wait)

    def configure(self, config, suffix="json", name="a"):
        """Writes a config file for the next start or reload, and returns its path."""
        return write_file(f"{self.config_dir}/{name}.{suffix}", config)

    def build_flags(self):
        directories = ["-data-dir", self.data_dir, "-config-dir", self.config_dir]
        addresses = ["-bind", self.address, "-client", self.address] if self.bind else []
        return [*self.role, "-node", self.node, *directories, *addresses, *self.flags]

    def is_ready(self):
        """Whether the leader has registered the agent's node."""
        checks = self.try_get(f"/v1/health/node/{self.node}", headers=self.management_headers) or []
        return any(it["CheckID"] == "serfHealth" for it in checks)


class Response:
    """A complete HTTP response. `index` is the header X-Consul-Index, or 0."""

    def __init__(self, response):
        self.status = response.status
        self.headers = response.headers
        self.body = response.read()
        self.text = self.body.decode(errors="replace")
        self.index = int(self.headers.get("X-Consul-Index") or 0)

    def __repr__(self):
        return f"{self.status} {self.text[:300]}"

    @property
    def json(self):
        return json.loads(self.body)

    def require_ok(self):
        """Returns this response. Any status but 200 fails the test."""
        if self.status != 200:
            raise AssertionError(f"The request failed: {self}")
        return self


@dataclass
class CommandResult:
    """`out` and `err` are the standard output and the standard error as text. `stdout` has the output's exact bytes."""

    returncode: int
    out: str
    err: str
    stdout: bytes = field(repr=False)
