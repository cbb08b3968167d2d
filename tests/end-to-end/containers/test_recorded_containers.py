"""The containers of the recordings of gliderlabs/registrator give the recorded services and checks, its faults aside."""

import json

from containers.engine import (
    HOST,
    read_services,
    run_shell,
    start_engine,
    start_host_agent,
    start_registrator,
    wait_for_first_sync,
)
from harness.files import REPOSITORY
from harness.waiting import wait_until


def test_containers_get_the_recorded_services():
    start_engine()
    agent = start_host_agent("-enable-script-checks")
    run_shell("docker network create backend; docker tag tiny:1 hub.example.test:5000/team/orders:2.4")
    for row in map(json.loads, open(f"{REPOSITORY}/tests/unit/Praetor.Registrator.Tests/registrator-7.4.0.jsonl")):
        if "run" not in row:
            continue
        registrator = start_registrator(*row["flags"], "consul://localhost:8500")
        wait_for_first_sync(registrator)
        container = run_shell(row["run"]).strip()
        recorded = row["services"]
        if row["id"] == "own-network":
            recorded["dock-1:own-network:80"]["Address"] = HOST
        if row["id"] == "tags-template":
            recorded["dock-1:tags-template:80"]["Tags"][2] = container[:4]
        if row["id"] == "bound-address":
            # The engine orders the bindings, and chooses the free port.
            for port, (first, *_) in json.loads(run_shell("docker inspect bound-address"))[0]["NetworkSettings"][
                "Ports"
            ].items():
                recorded[f"dock-1:bound-address:{port[:2]}"]["Port"] = int(first["HostPort"])

        def read_registrations():
            found = {
                id: {key: it[key] for key in ("Service", "Address", "Port", "Tags", "Meta")}
                for id, it in read_services(agent).items()
            }
            for it in found.values():
                del it["Meta"]["registrator"]
            return found, sorted(agent.get("/v1/agent/checks").json)

        wait_until(
            lambda: (
                container[:12] in registrator.read_log() and read_registrations() == (recorded, sorted(row["checks"]))
            ),
            f"the container {row['id']} gets the recorded services and checks",
            show=read_registrations,
        )
        run_shell(f"docker rm -f {container}")
        wait_until(lambda: not read_services(agent), f"the removed container {row['id']} loses its services")
        registrator.kill()

    run_shell("docker run -d --name kept -p 8081:80 -e SERVICE_CHECK_TTL=1h tiny:1")
    for id in ("dock-1:kept:80", "dock-1:gone:80", "dock-2:other:80"):
        agent.put(
            "/v1/agent/service/register",
            {"ID": id, "Name": "tiny", "Port": 8081, "Check": {"TTL": "1h", "Status": "passing"}},
        )
    registrator = start_registrator("consul://localhost:8500")

    def read_marks():
        return {id: "registrator" in it["Meta"] for id, it in read_services(agent).items()}

    wait_until(
        lambda: read_marks() == {"dock-1:kept:80": True, "dock-2:other:80": False},
        "the registrator takes over the services that gliderlabs/registrator left on this host",
        show=read_marks,
    )
    assert agent.get("/v1/agent/checks").json["service:dock-1:kept:80"]["Status"] == "passing", (
        "a service that is taken over keeps the status of its check"
    )
