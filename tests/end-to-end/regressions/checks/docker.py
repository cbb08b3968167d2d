"""A fake Docker engine, whose responses depend on the container's name."""

import struct

from harness.agents import Agent
from harness.hosts import get_address
from harness.web import serve_http
from regressions.checks.results import run_checks

RAW = b"Content-Type: application/vnd.docker.raw-stream\r\n"


def encode_output(text, stream=1):
    return struct.pack(">BxxxI", stream, len(text)) + text


def hijack(request, body):
    """Responds as dockerd does: the output follows the headers until the connection closes."""
    head = b"101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp" if "Upgrade" in request.headers else b"200 OK"
    request.wfile.write(b"HTTP/1.1 " + head + b"\r\n" + RAW + b"\r\n" + body)


def start_docker_agent(containers):
    """`containers` maps each name to a function that responds to the start of a command, and to the command's state."""

    def respond(request):
        name, action = request.path.split("?")[0].split("/")[-2:]
        if name not in containers:
            return 404, {"message": f"No such container: {name}"}
        if action == "exec":
            return 201, {"Id": name}
        start, state = containers[name]
        return (200, state) if action == "json" else start(request)

    serve_http(respond, (get_address(1), 2375))
    return Agent("-enable-script-checks", env={"DOCKER_HOST": f"tcp://{get_address(1)}:2375"})


def run_docker_checks(agent, *names, **fields):
    return run_checks(agent, {name: {"DockerContainerID": name, "Args": ["true"], **fields} for name in names})
