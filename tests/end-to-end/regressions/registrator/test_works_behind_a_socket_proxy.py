"""A socket proxy allows the containers and the events of an engine, but denies /info.

Expected: the registrator registers the container. The proxy and the engine are simulated.
"""

from harness.agents import Agent
from harness.files import get_binary
from harness.hosts import get_address
from harness.processes import Process
from harness.waiting import wait_for_value
from harness.web import serve_http

CONTAINER = {
    "Id": "a" * 64,
    "Name": "/web",
    "State": {"Running": True},
    "Config": {"Image": "web"},
    "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8081"}]}},
}


def respond(request):
    if request.path == "/events":
        request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
        request.rfile.read()
        return None
    if request.path.startswith("/containers/"):
        return 200, [CONTAINER] if request.path == "/containers/json" else CONTAINER
    return 403, {}


def test_works_behind_a_socket_proxy():
    serve_http(respond, (get_address(1), 2375))
    agent = Agent(role=["-dev"])
    Process(
        "registrator",
        [get_binary(), "registrator", f"consul://{agent.address}:8500"],
        env={"DOCKER_HOST": f"tcp://{get_address(1)}:2375"},
    ).start()
    wait_for_value(
        lambda: [it["Service"] for it in agent.get("/v1/agent/services").json.values()],
        ["web"],
        "the container is registered",
    )
