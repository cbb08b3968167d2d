"""Replays the observations of Consul 1.22. README.md describes the files."""

import contextlib
import http.client
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

import pytest

from harness.agents import AgentProcess, Response
from harness.dns import parse_section, parse_status
from harness.files import encode, get_binary, write_file
from harness.hosts import run_ip
from harness.processes import build_environment
from harness.waiting import WAIT_SECONDS, happens_within
from harness.xds import Envoy, find_values

HERE = Path(__file__).parent
MANAGEMENT_TOKEN = "00000000-0000-4000-8000-000000000001"
ABSENT = "(absent)"
MASKS = {
    r"(?!00000000)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}": "UUID",
    r"20\d\d-\d\d-\d\d[T ][\d:.]+( ?\+0000 UTC|Z)?": "TIME",
}
VOLATILE_KEYS = {
    "CreateIndex",
    "ModifyIndex",
    "Hash",
    "ContentHash",
    "CreateTime",
    "LastTransitionTime",
    "consul-version",
    "consul-network-segment",
}


@pytest.mark.timeout(600)
@pytest.mark.parametrize("file", sorted(it.stem for it in HERE.glob("*.json")))
def test_results_are_those_of_consul(file):
    recording = json.loads((HERE / f"{file}.json").read_text())
    rows = [it.split("\t") for it in (HERE / "differences.tsv").read_text().splitlines()]
    intended = {it[1] for it in rows if it[0] == file}
    replay = Replay(recording)

    differing = {}
    for name, steps in recording["observations"].items():
        if difference := next(filter(None, map(replay.check, steps)), None):
            differing[name] = difference

    unexpected = [f"{name}\n{difference}" for name, difference in differing.items() if name not in intended]
    assert not unexpected, "These observations differ:\n" + "\n".join(unexpected)
    assert not intended - differing.keys(), "each observation in differences.tsv exists and differs"


class RecordedAgent(AgentProcess):
    def __init__(self, number, recorded):
        name, address = f"n{number}", f"127.0.0.{number}"
        config = {
            "node_name": name,
            "data_dir": f"data{number}",
            "bind_addr": address,
            "client_addr": address,
            "retry_interval": "1s",
            "retry_interval_wan": "1s",
            **recorded,
            "performance": {"raft_multiplier": 1, **recorded.get("performance", {})},
        }
        path = write_file(f"agent{number}.json", config)
        super().__init__(name, ["-config-file", path], address=config["client_addr"].split()[0])

    def is_ready(self):
        """Whether the agent itself has registered its node, which adds the tagged addresses."""
        found = self.try_get(f"/v1/catalog/node/{self.name}", headers={"X-Consul-Token": MANAGEMENT_TOKEN})
        return pick(found, "Node.TaggedAddresses.lan") != ABSENT


class Replay:
    """Starts the agents of one file, and runs steps against them."""

    def __init__(self, recording):
        self.saved = {}
        configs = recording.get("agents", [])
        self.token = MANAGEMENT_TOKEN if configs and "acl" in configs[0] else ""
        os.mkdir("bin")
        os.symlink(get_binary(), "bin/consul")
        os.symlink(sys.executable, "bin/python3")
        for command in recording.get("ip", []):
            run_ip(command)
        self.agents = [RecordedAgent(number, it).start(wait=False) for number, it in enumerate(configs, 1)]
        for agent in self.agents:
            agent.wait_until_ready()
        for step in recording.get("setup", []):
            self.run(step)

    def check(self, step):
        """Runs a step. Returns a description of its differences from Consul's result, or None."""
        result = {}

        def list_faults():
            return list(list_differences(step["consul"], result)) if "consul" in step else []

        def matches():
            nonlocal result
            result = self.run(step)
            return not list_faults()

        if happens_within(matches, seconds=WAIT_SECONDS, pause=0.3) if step.get("eventually") else matches():
            return None
        request = next(step[it] for it in ("http", "dns", "xds", "sh") if it in step)
        return "\n".join(f"    {it}"[:300] for it in (request, *list_faults()[:6], result.get("message", "")))

    def run(self, step):
        def substitute(match):
            return json.dumps(str(self.saved.get(match[1], match[0])))[1:-1]

        step = json.loads(re.sub(r"@(\w+)@", substitute, json.dumps(step)))
        for name, content in step.get("files", {}).items():
            write_file(name, content)
        time.sleep(step.get("sleep", 0))
        agent = self.agents[step.get("agent", 1) - 1] if self.agents else None
        if "http" in step:
            return self.send_request(agent, step)
        if "sh" in step:
            return self.run_shell(agent.address if agent else "127.0.0.1", step)
        if "dns" in step:
            return query_dns(agent, *step["dns"].split())
        if "xds" in step:
            addresses = list_proxy_addresses(agent, *step["xds"].split())
            return {"addresses": [it for it in addresses if ":" in it or not step.get("ipv6")]}
        return {}

    def send_request(self, agent, step):
        method, path = step["http"].split(" ", 1)
        body = "x" * step["size"] if "size" in step else step.get("body")
        body = None if body is None else encode(body)
        token = step.get("token", self.token)
        headers = ({"X-Consul-Token": token} if token else {}) | step.get("headers", {})
        # AgentProcess.request cannot send a body in chunks.
        with contextlib.closing(http.client.HTTPConnection(agent.address, 8500, timeout=WAIT_SECONDS)) as connection:
            connection.request(method, path, iter([body]) if step.get("chunked") else body, headers)
            response = Response(connection.getresponse())
        result = {"status": "rejected" if response.status in (400, 413, 500) else response.status}
        result |= {it: response.headers.get(it) for it in step.get("show", [])}
        if response.status >= 300:
            return result | {"message": repr(response)}
        return result | self.select(step, "body", parse_json(response.text, otherwise=response.text))

    def run_shell(self, address, step):
        directory = os.getcwd()
        variables = {
            "PATH": f"{directory}/bin:{os.environ['PATH']}",
            "HOME": directory,
            "CONSUL_HTTP_ADDR": f"[{address}]:8500" if ":" in address else f"{address}:8500",
            "CONSUL_HTTP_TOKEN": step.get("token", self.token),
        }
        run = subprocess.run(
            ["sh", "-c", step["sh"]],
            env=build_environment(variables),
            input="",
            capture_output=True,
            text=True,
            errors="replace",
            timeout=3 * WAIT_SECONDS,
        )
        if run.returncode:
            return {"exit": "failed", "message": run.stderr + run.stdout}
        lines = [" ".join(it.split()) for it in run.stdout.replace(directory, ".").splitlines() if it.strip()]
        return {"exit": 0} | self.select(step, "output", parse_json(run.stdout, otherwise=lines))

    def select(self, step, name, value):
        """Saves the values that later steps use, and returns the part of the value that counts under the key `name`."""
        self.saved |= {key: pick(value, path) for key, path in step.get("save", {}).items()}
        if step.get("pick") == []:
            return {}
        if "pick" in step:
            value = {path: pick(value, path) for path in step["pick"]}
        value = mask(value, VOLATILE_KEYS.union(step.get("drop", [])))
        return {name: sort_lists(value) if step.get("sort") else value}


def query_dns(agent, name, kind):
    output = agent.dig("+tcp", "+noedns", "-q", name, "-t", kind)
    result = {"rcode": parse_status(output)}
    for section in "answer", "additional":
        records = parse_section(output, section.upper())
        if kept := sorted(f"{it[0].lower()} {it[3]} {it[4]}" for it in records if it[3] not in ("TXT", "SOA")):
            result[section] = kept
    return result


def list_proxy_addresses(agent, kind, proxy):
    """Returns each socket address of the proxy's listeners or clusters as `ADDRESS PORT`."""
    envoy = Envoy(agent, proxy)
    happens_within(lambda: envoy.listeners, seconds=WAIT_SECONDS)
    if kind == "Listener":
        places = [(it["address"], it.get("additional_addresses", [])) for it in envoy.listeners.values()]
        places = [place for first, others in places for place in (first, *others)]
    else:
        places = [it.get("load_assignment", {}) for it in envoy.clusters.values()]
    return sorted(f"{it['address']} {it['port_value']}" for it in find_values(places, "socket_address"))


def parse_json(text, otherwise):
    try:
        return json.loads(text)
    except ValueError:
        return otherwise


def pick(value, path):
    """Follows a path such as `Service.Ports` into every item of a list, unless the path has an index there.

    The name `#` gives the sorted keys of an object, or the length of a list.
    """
    if not path:
        return value
    first, _, rest = path.partition(".")
    if first == "#":
        return sorted(value) if isinstance(value, dict) else len(value or [])
    if isinstance(value, list) and first.isdigit():
        return pick(value[int(first)], rest) if int(first) < len(value) else ABSENT
    if isinstance(value, list):
        return [pick(it, path) for it in value]
    return pick(value[first], rest) if isinstance(value, dict) and first in value else ABSENT


def mask(value, dropped):
    """Removes the dropped keys, and replaces generated IDs and times."""
    if isinstance(value, dict):
        return {mask(key, dropped): mask(it, dropped) for key, it in value.items() if key not in dropped}
    if isinstance(value, list):
        return [mask(it, dropped) for it in value]
    if isinstance(value, str):
        for pattern, replacement in MASKS.items():
            value = re.sub(pattern, replacement, value)
    return value


def sort_lists(value):
    if isinstance(value, list):
        return sorted(map(sort_lists, value), key=lambda it: json.dumps(it, sort_keys=True))
    return {key: sort_lists(it) for key, it in value.items()} if isinstance(value, dict) else value


def list_differences(recorded, replayed, path=""):
    if isinstance(recorded, dict) and isinstance(replayed, dict):
        for key in sorted({*recorded, *replayed} - (set() if path else {"message"})):
            yield from list_differences(recorded.get(key, ABSENT), replayed.get(key, ABSENT), f"{path}.{key}")
    elif isinstance(recorded, list) and isinstance(replayed, list) and len(recorded) == len(replayed):
        for index, pair in enumerate(zip(recorded, replayed)):
            yield from list_differences(*pair, f"{path}.{index}")
    elif recorded != replayed:
        yield f"{path[1:]}: Consul has {json.dumps(recorded)}, but the replay has {json.dumps(replayed)}"
