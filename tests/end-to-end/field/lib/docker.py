"""A container engine whose containers are named for how it answers."""

import struct

from peers import *

RAW = b"Content-Type: application/vnd.docker.raw-stream\r\n"


def output(text, stream=1):
    return struct.pack(">BxxxI", stream, len(text)) + text


def hijack(request, body):
    """Answers as dockerd does: the output follows the headers until the connection ends."""
    head = b"101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp" if "Upgrade" in request.headers else b"200 OK"
    request.wfile.write(b"HTTP/1.1 " + head + b"\r\n" + RAW + b"\r\n" + body)


def docker_agent(containers):
    """containers: by name, a function that answers the start of a command, and the answer to its inspection."""

    def answer(request):
        name, action = request.path.split("?")[0].split("/")[-2:]
        if name not in containers:
            return 404, {"message": f"No such container: {name}"}
        start, inspection = containers[name]
        return (201, {"Id": name}) if action == "exec" else (200, inspection) if action == "json" else start(request)

    web(answer, (address(1), 2375))
    return Agent("-enable-script-checks", env={"DOCKER_HOST": f"tcp://{address(1)}:2375"})


def run_in(agent, *names, **more):
    return results(agent, {name: {"DockerContainerID": name, "Args": ["true"], **more} for name in names})
