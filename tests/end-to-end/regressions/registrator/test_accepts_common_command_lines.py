"""Command lines and containers from reports at https://github.com/gliderlabs/registrator/issues/NUMBER (pull/NUMBER
for 193 and 620). The engine is simulated; tests/end-to-end/containers has a real one.
"""

import json
import queue

import pytest

from harness.agents import Agent
from harness.files import get_binary
from harness.hosts import get_address
from harness.processes import Process
from harness.waiting import wait_until
from harness.web import serve_http


def start(*words):
    return Process(
        "registrator", [get_binary(), "registrator", *words], env={"DOCKER_HOST": f"tcp://{get_address(1)}:2375"}
    ).start()


@pytest.mark.full(reason="it waits for a script check")
def test_accepts_common_command_lines():
    running, streams = {}, []

    def add_container(
        name,
        *variables,
        ports=None,
        exposed=(),
        mode="default",
        networks=None,
        image="registry:5001/team/app:1",
        labels=None,
    ):
        identity = f"{len(running) + 1:02x}" * 32
        running[identity] = {
            "Id": identity,
            "Name": f"/{name}",
            "State": {"Running": True},
            "HostConfig": {"NetworkMode": mode},
            "Config": {
                "Image": image,
                "Env": list(variables),
                "Labels": labels,
                "ExposedPorts": {port: {} for port in [*exposed, *(ports or {})]},
            },
            "NetworkSettings": {
                "Ports": {
                    port: host and [{"HostIp": "0.0.0.0", "HostPort": host}] for port, host in (ports or {}).items()
                },
                "Networks": {
                    network: {"IPAddress": it} for network, it in (networks or {"bridge": "172.17.0.2"}).items()
                },
            },
        }
        return identity

    def respond(request):
        if request.path == "/events":
            streams.append(events := queue.Queue())
            request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            while True:
                request.wfile.write(json.dumps(events.get()).encode() + b"\n")
        if request.path in ("/info", "/containers/json"):
            return 200, {"Name": "engine"} if request.path == "/info" else [{"Id": it} for it in running]
        found = request.path.split("/")[2]
        return (200, running[found]) if found in running else (404, {})

    def list_instances(name):
        return [it for it in agent.get("/v1/agent/services").json.values() if it["Service"] == name]

    def wait_for_endpoints(name, count=1):
        wait_until(lambda: len(list_instances(name)) >= count, f"the registrator registers {count} instances of {name}")
        return sorted((it["Address"], it["Port"]) for it in list_instances(name))

    serve_http(respond, (get_address(1), 2375))
    agent = Agent("-enable-script-checks", role=["-dev"])
    add_container("search", "SERVICE_NAME=search", ports={"9300/tcp": "32781", "9300/udp": "32774"})
    add_container(
        "graph",
        "SERVICE_NAME=graph",
        "SERVICE_5001_IGNORE=true",
        exposed=["5001/tcp", "7474/tcp"],
        mode="host",
        networks={"host": ""},
    )
    add_container(
        "meta",
        "SERVICE_NAME=meta",
        "SERVICE_TAGS=dup,kut",
        "SERVICE_REGION=test-region",
        ports={"8080/tcp": "8080"},
        labels={"SERVICE_KUPA": "DUPA"},
    )
    add_container(
        "script",
        "SERVICE_NAME=script",
        "SERVICE_CHECK_SCRIPT=test $SERVICE_PORT = 16379",
        "SERVICE_CHECK_INTERVAL=1s",
        ports={"6379/tcp": "16379"},
    )
    odd = add_container(
        "odd", "SERVICE_ID=v1@10.0.0.5 50%?#/a", "SERVICE_NAME=v1@10.0.0.5", ports={"53547/tcp": "32800"}
    )
    registrator = start(
        "-ttl",
        "600",
        "-ttl-refresh",
        "300",
        "-resync",
        "600",
        "--cleanup=true",
        "-ip=10.0.0.5",
        f"consul://{agent.address}:8500",
    )
    assert wait_for_endpoints("search-9300", 2) == [("10.0.0.5", 32774), ("10.0.0.5", 32781)], (
        "#193, #168: the flags are taken, and -ip is the address"
    )
    assert [it["Port"] for it in list_instances("search-9300") if "udp" in it["Tags"]] == [32774], (
        "#244: a tag tells UDP from TCP"
    )
    assert wait_for_endpoints("graph-7474") == [("10.0.0.5", 7474)] and not list_instances("graph-5001"), (
        "#140, #474: a port in the host's network has the host's address"
    )
    assert (
        wait_for_endpoints("meta")
        and {"region": "test-region", "kupa": "DUPA"}.items() <= list_instances("meta")[0]["Meta"].items()
    ), "#633, #620: variables and labels are metadata"
    wait_until(
        lambda: [it["Status"] for it in agent.get("/v1/agent/checks").json.values()] == ["passing"],
        "#637: a script with arguments passes",
    )
    assert wait_for_endpoints("v1@10.0.0.5"), "#492: an ID with other characters is registered"
    del running[odd]
    streams[-1].put({"Type": "container", "Action": "die", "Actor": {"ID": odd}})
    wait_until(lambda: not list_instances("v1@10.0.0.5"), "an ID with other characters is deregistered")
    registrator.kill()

    running.clear()
    add_container(
        "task",
        "SERVICE_NAME=task",
        "SERVICE_NETWORK=shop",
        ports={"80/tcp": None},
        networks={"ingress": "10.255.0.7", "shop": "10.0.9.3"},
    )
    add_container(
        "lone", "SERVICE_NAME=lone", ports={"9222/tcp": None}, mode="overlay", networks={"overlay": "10.0.8.2"}
    )
    start("-internal=true", "-retry-attempts", "-1", f"consul://{agent.address}:8500/")
    assert wait_for_endpoints("task") == [("10.0.9.3", 80)], (
        "#589: a task of a swarm is not registered with its ingress address"
    )
    assert wait_for_endpoints("lone") == [("10.0.8.2", 9222)], (
        "#421, #38: with -internal a port in an overlay network needs no publishing"
    )
