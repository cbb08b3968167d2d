"""An agent, and what an operator can do to its configuration and its disk."""

import shutil
import signal
import time
from pathlib import Path

from harness.agents import Agent
from harness.clusters import SHORT_TIMEOUTS
from harness.files import make_directory, write_file
from harness.hosts import get_address
from harness.waiting import WAIT_SECONDS, wait_until

# A cut-off agent holds a request for several seconds, and a test must not wait for each of them.
REQUEST_SECONDS = 3

BASE_SETTINGS = {
    **SHORT_TIMEOUTS,
    "retry_interval": "1s",
    "retry_interval_wan": "1s",
    "autopilot": {"server_stabilization_time": "1s"},
}


def list_addresses(*hosts):
    return [get_address(it) for it in hosts]


def log_step(text):
    """Writes to a log in the sandbox, which a failed test shows beside the agents' logs."""
    with open("steps.log", "a") as log:
        print(time.strftime("%T"), text, file=log)


class Host(Agent):
    """An agent whose whole configuration is the dictionary `settings`. The constructor does not start it.

    Only a host with `is_production` runs the application and counts for the outcomes. The others form another cluster.
    `should_run` says whether the operator wants the agent to run, even if the agent has exited by itself.
    """

    def __init__(self, number, node, settings, flags=(), is_production=True, data_dir=None):
        super().__init__(*flags, host=number, node=node, data_dir=data_dir, start=False)
        self.settings = {**BASE_SETTINGS, "data_dir": self.data_dir, **settings}
        self.is_production = is_production
        self.should_run = False

    @property
    def is_server(self):
        return bool(self.settings.get("server"))

    def build_flags(self):
        return [
            "-node",
            self.node,
            "-bind",
            self.address,
            "-client",
            self.address,
            "-config-dir",
            self.config_dir,
            *self.flags,
        ]

    def start(self, wait=False, **changes):
        """Starts the agent, and returns it. The changes stay in its settings, and the value None removes a setting."""
        self.settings.update(changes)
        self.configure({key: value for key, value in self.settings.items() if value is not None})
        log_step(f"{self.node} starts at {self.address}")
        self.should_run = True
        return super().start(wait)

    def stop(self, signal_number=signal.SIGTERM, seconds=WAIT_SECONDS):
        """After SIGTERM, a client agent leaves the cluster, and a server does not."""
        log_step(f"{self.node} gets {signal_number.name}")
        self.should_run = False
        return super().stop(signal_number, seconds)

    def restart(self, **changes):
        self.stop()
        self.start(**changes)

    def leave(self):
        self.operate("leave")
        self.stop()

    def operate(self, *arguments):
        """Runs a command against this agent, and returns whether it has succeeded."""
        result = self.run_cli(*arguments)
        log_step(f"{self.node}: {' '.join(arguments)}: {(result.out + result.err).strip()}")
        return result.returncode == 0

    def read(self, path):
        """Returns the JSON of a quick and successful response, and otherwise None."""
        return self.try_get(path, timeout=REQUEST_SECONDS)

    def read_leader(self):
        return self.read("/v1/status/leader")

    def list_keys(self, prefix):
        """For a server, these are the keys in its own state."""
        return set(self.read(f"/v1/kv/{prefix}?keys&stale") or [])

    def save_snapshot(self):
        return self._repeat_until_accepted("GET", "/v1/snapshot").body

    def restore_snapshot(self, snapshot):
        self._repeat_until_accepted("PUT", "/v1/snapshot", snapshot)

    def _repeat_until_accepted(self, method, path, body=None):
        """A request can fail during an election."""
        what = f"{self.node} accepts {method} {path}"
        return wait_until(lambda: self.request(method, path, body).require_ok(), what, retry_on=AssertionError)

    def read_node_id(self):
        return Path(self.data_dir, "node-id").read_text().strip()

    def write_peers_json(self, node_id):
        """Writes a file that makes this server the only Raft peer."""
        write_file(f"{self.data_dir}/raft/peers.json", [{"id": node_id, "address": f"{self.address}:8300"}])

    def delete(self, *names):
        """Deletes files and directories in the data directory."""
        for path in (Path(self.data_dir, it) for it in names):
            if path.is_dir():
                shutil.rmtree(path)
            else:
                path.unlink()

    def wipe_disk(self):
        self.delete(*[it.name for it in Path(self.data_dir).iterdir()])

    def copy_disk(self):
        """Returns the path of a crash-consistent copy of the data directory, like a snapshot of a volume."""
        self.freeze()
        wait_until(lambda: not self.is_running() or self.is_frozen(), f"{self.node} is suspended")
        copy = shutil.copytree(self.data_dir, make_directory(), dirs_exist_ok=True)
        self.resume()
        return copy

    def load_disk(self, copy):
        self.wipe_disk()
        shutil.copytree(copy, self.data_dir, dirs_exist_ok=True)
