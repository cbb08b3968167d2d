"""The engine never responds to the inspections of three containers.

Expected: the registrator waits for them once and together, and then follows the others without asking for those
three in each round. The engine is simulated.
"""

import json
import queue

import pytest

from harness.agents import Agent
from harness.files import get_binary
from harness.hosts import get_address
from harness.processes import Process
from harness.waiting import wait_for_value
from harness.web import serve_http


@pytest.mark.full(reason="it waits for the timeout of an inspection")
def test_hanging_containers_delay_no_other():
    events, hanging, asked = queue.Queue(), [digit * 64 for digit in "123"], []

    def respond(request):
        if request.path == "/events":
            request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            while True:
                request.wfile.write(json.dumps(events.get()).encode() + b"\n")
        if request.path in ("/info", "/containers/json"):
            return 200, {"Name": "engine"} if request.path == "/info" else [{"Id": it} for it in [*hanging, "a" * 64]]
        found = request.path.split("/")[2]
        if found in hanging:
            asked.append(found)
            request.rfile.read()
            return None
        return 200, {
            "Id": found,
            "Name": f"/c{found[0]}",
            "State": {"Running": True},
            "Config": {"Image": found[0]},
            "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8081"}]}},
        }

    def list_services():
        return sorted(it["Service"] for it in agent.get("/v1/agent/services").json.values())

    serve_http(respond, (get_address(1), 2375))
    agent = Agent(role=["-dev"])
    Process(
        "registrator",
        [get_binary(), "registrator", f"consul://{agent.address}:8500"],
        env={"DOCKER_HOST": f"tcp://{get_address(1)}:2375"},
    ).start()
    wait_for_value(list_services, ["a"], "the container whose inspection succeeds is registered")
    events.put({"Type": "container", "Action": "start", "Actor": {"ID": "b" * 64}})
    wait_for_value(list_services, ["a", "b"], "a container that starts is registered")
    assert sorted(asked) == hanging, "each hanging container was inspected once"
