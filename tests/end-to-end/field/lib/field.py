"""What the cases share: an agent on an address of its own, requests, dig, and a verdict. Standard library, curl-free, dig for DNS.

A case is a script that ../run starts. `address(0)`, `address(1)`, ... are its addresses, in a subnet of loopback that the runner gives to this case alone.
The case exits with 0 only if every `check` held. At its exit, it kills the agents that it started.
"""

import atexit
import http.client
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time

FAILED, AGENTS, TEMPS = [], [], []
BINARY = os.path.abspath(sys.argv[1]) if len(sys.argv) > 1 else sys.exit("usage: CASE path-of-consul")
REPOSITORY = os.path.abspath(os.path.join(os.path.dirname(__file__), "../../../.."))
# The first three bytes of the addresses. The tests of containers have a network of their own, and use the default.
SUBNET = os.environ.get("FIELD_SUBNET", "127.2.0")
ALONE = ("-server", "-bootstrap-expect", "1")
# Seconds for one wait and for a case. Generous: a busy machine is slow, and a case that passes never waits for them.
WAIT_MAX, CASE_MAX = 60, 230


def address(which=0):
    return f"{SUBNET}.{which + 1}"


def check(held, what, seen=None):
    print(
        ("ok    " if held else "WRONG ") + what + ("" if held or seen is None else f"\n      seen: {seen!r}"),
        flush=True,
    )
    if not held:
        FAILED.append(what)
    return held


def done():
    sys.exit(1 if FAILED else 0)


def until(condition, pause=0.1):
    """The last value of condition(): the first true one, or what it was when time was up."""
    end = time.monotonic() + WAIT_MAX
    while True:
        value = condition()
        if value or time.monotonic() > end:
            return value
        time.sleep(pause)


def temp():
    folder = tempfile.mkdtemp(prefix="field-")
    TEMPS.append(folder)
    return folder


def write(path, text):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "wb") as file:
        file.write(text if isinstance(text, bytes) else (text if isinstance(text, str) else json.dumps(text)).encode())
    return path


class Answer:
    def __init__(self, response):
        self.status, self.headers, self.body = response.status, response.headers, response.read()
        self.text = self.body.decode("utf-8", "replace")
        self.index = int(self.headers.get("X-Consul-Index") or 0)

    @property
    def json(self):
        return json.loads(self.body)

    def __repr__(self):
        return f"{self.status} {self.text[:300]}"


class Agent:
    """A server of its own, unless role has other flags. More flags as arguments; config: a dict or text written as a file (reloaded with reload())."""

    def __init__(
        self,
        *flags,
        config=None,
        suffix="json",
        which=0,
        data=None,
        wait=True,
        env=None,
        bind=True,
        node=None,
        role=ALONE,
    ):
        self.host, self.data = address(which), data or temp()
        self.files = os.path.join(temp(), "conf")
        os.makedirs(self.files)
        if config is not None:
            self.configure(config, suffix)
        self.log = os.path.join(temp(), "log")
        self.flags, self.env, self.bind, self.node = flags, env, bind, node or f"n{which}"
        self.role = role
        AGENTS.append(self)
        self.start(wait)

    def configure(self, config, suffix="json", name="a"):
        return write(os.path.join(self.files, f"{name}.{suffix}"), config)

    def launcher(self):
        """A command that runs the agent's command line, for example with a memory limit."""
        return []

    def arguments(self):
        own = ["-bind", self.host, "-client", self.host] if self.bind else []
        return [*self.role, "-node", self.node, "-data-dir", self.data, "-config-dir", self.files, *own, *self.flags]

    def start(self, wait=True):
        self.process = subprocess.Popen(
            [*self.launcher(), BINARY, "agent", *self.arguments()],
            stdout=open(self.log, "ab"),
            stderr=subprocess.STDOUT,
            env={**os.environ, **(self.env or {})},
        )
        if wait and not until(self.ready):
            print("the agent did not come up:\n" + self.output()[-3000:])
            sys.exit(2)

    def ready(self):
        if self.process.poll() is not None:
            print("the agent ended:\n" + self.output()[-3000:])
            sys.exit(2)
        try:
            return any(c["CheckID"] == "serfHealth" for c in self.get(f"/v1/health/node/{self.node}").json)
        except (OSError, ValueError, http.client.HTTPException, TypeError):
            return False

    def output(self):
        return open(self.log, errors="replace").read()

    def stop(self, how=signal.SIGTERM, seconds=WAIT_MAX):
        if self.process.poll() is None:
            self.process.send_signal(how)
            try:
                self.process.wait(seconds)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()
        return self.process.returncode

    def request(self, method, path, body=None, headers=None, timeout=WAIT_MAX):
        if body is not None and not isinstance(body, (bytes, str)):
            body = json.dumps(body)
        if isinstance(body, str):
            body = body.encode()
        connection = http.client.HTTPConnection(self.host, 8500, timeout=timeout)
        connection.putrequest(method, path, skip_accept_encoding=True)
        for key, value in (headers or {}).items():
            connection.putheader(key, value)
        if body is not None or method in ("PUT", "POST"):
            connection.putheader("Content-Length", str(len(body or b"")))
        connection.endheaders(body)
        answer = Answer(connection.getresponse())
        connection.close()
        return answer

    def get(self, path, **more):
        return self.request("GET", path, **more)

    def put(self, path, body=None, **more):
        return self.request("PUT", path, body, **more)

    def dig(self, *query):
        return subprocess.run(
            ["dig", f"@{self.host}", "-p", "8600", f"+time={WAIT_MAX}", "+tries=1", *query],
            capture_output=True,
            text=True,
        ).stdout

    def short(self, *query):
        return self.dig("+short", *query).split("\n")[:-1]

    def cli(self, *command, input=None, env=None):
        if isinstance(input, str):
            input = input.encode()
        result = subprocess.run(
            [BINARY, *command],
            input=input or b"",
            capture_output=True,
            timeout=WAIT_MAX,
            env={**os.environ, "CONSUL_HTTP_ADDR": f"{self.host}:8500", **(env or {})},
        )
        result.out, result.err = result.stdout.decode("utf-8", "replace"), result.stderr.decode("utf-8", "replace")
        return result


def status(text):
    return re.search(r"status: (\w+)", text).group(1) if "status:" in text else "none"


def section(text, name):
    """The records of a section of dig's output, as lists of words."""
    found = re.search(rf";; {name} SECTION:\n(.*?)(?:\n\n|\Z)", text, re.S)
    return (
        [line.split(None, 4) for line in found.group(1).splitlines() if line and not line.startswith(";")]
        if found
        else []
    )


@atexit.register
def _end():
    for agent in AGENTS:
        agent.stop(signal.SIGKILL)
    for folder in TEMPS:
        shutil.rmtree(folder, ignore_errors=True)


def _late(*_):
    print(f"WRONG the case took longer than {CASE_MAX} s")
    sys.exit(3)


signal.signal(signal.SIGALRM, _late)
signal.signal(signal.SIGTERM, lambda *_: sys.exit(4))
signal.alarm(CASE_MAX)
