"""A container ends while the stream of events is broken, and its service stays for good.

Expected: it is removed, although the engine fails to inspect another container. The engine is simulated;
tests/end-to-end/containers has a real one.

https://github.com/gliderlabs/registrator/issues/325
https://github.com/gliderlabs/registrator/issues/294
"""

import json
import os
import queue

from harness.agents import Agent
from harness.files import get_binary, make_directory
from harness.hosts import get_address
from harness.processes import Process
from harness.waiting import wait_for_value, wait_until
from harness.web import serve_http


def test_follows_the_containers():
    running, events = {}, queue.Queue()

    def start(name, digit, **labels):
        running[digit * 64] = {
            "Id": digit * 64,
            "Name": f"/{name}",
            "State": {"Running": True},
            "Config": {"Image": name, "Labels": labels},
            "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8081"}]}},
        }
        return digit * 64

    def respond(request):
        if request.path == "/events":
            request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            while event := events.get():
                request.wfile.write(json.dumps(event).encode() + b"\n")
            return None
        if request.path in ("/info", "/containers/json"):
            return 200, {"Name": "engine"} if request.path == "/info" else [{"Id": it} for it in ["f" * 64, *running]]
        found = request.path.split("/")[2]
        return (500, {}) if found == "f" * 64 else (200, running[found]) if found in running else (404, {})

    def list_services():
        return sorted(it["Service"] for it in agent.get("/v1/agent/services").json.values())

    serve_http(respond, (get_address(1), 2375))
    agent = Agent(role=["-dev"])
    agent.put("/v1/agent/service/register", {"Name": "other"})
    first = start("first", "a")
    link = os.path.join(make_directory(), "registrator")
    os.symlink(get_binary(), link)
    env = {"DOCKER_HOST": f"tcp://{get_address(1)}:2375"}
    registrator = Process("registrator", [link, f"consul://{agent.address}:8500", "-ip", "10.0.0.5"], env=env).start()
    wait_for_value(list_services, ["first", "other"], "a running container is registered")
    events.put({"Type": "container", "Action": "start", "Actor": {"ID": start("second", "b", SERVICE_CHECK_TTL="0s")}})
    wait_for_value(list_services, ["first", "other", "second"], "a container that starts is registered")
    assert agent.get("/v1/catalog/service/first").json[0]["ServiceAddress"] == "10.0.0.5", (
        "#294: a flag may follow the URI"
    )
    del running[first]
    events.put(None)
    wait_for_value(list_services, ["other", "second"], "#325: the service of a container that exited unseen is removed")
    wait_until(
        lambda: "did not store the service or its check" in registrator.read_log(),
        "a check that the agent drops is reported",
    )
    assert registrator.stop() == 0, "the registrator exits with 0 after SIGTERM"
    assert list_services() == ["other", "second"], "the services stay after the registrator has exited"
    Process("registrator", [link, "-resync", "1", f"consul://{agent.address}:8500"], env=env).start()
    for name, digit in ("third", "c"), ("fourth", "d"):
        start(name, digit)
        wait_until(
            lambda: agent.get(f"/v1/catalog/service/{name}").json,
            f"-resync finds the {name} container, which had no event",
        )
