"""The registrator follows Podman through its API for Docker's clients, also across a restart of that API."""

import os

from containers.engine import (
    HOST,
    get_control_group,
    import_tiny,
    read_services,
    run_shell,
    start_host_agent,
    start_registrator,
    wait_for_first_sync,
)
from harness.files import write_file
from harness.processes import Process
from harness.waiting import wait_for_value, wait_until


def test_registrator_follows_podman():
    write_file(
        "/etc/containers/containers.conf",
        '[containers]\ncgroups = "no-conmon"\ndefault_ulimits = []\n[engine]\ncgroup_manager = "cgroupfs"\nevents_logger = "file"\n',
    )
    os.environ["DISABLE_HC_SYSTEMD"] = "true"
    import_tiny("podman")
    api = Process("podman", ["podman", "system", "service", "--time", "0", "unix:///run/podman.sock"]).start()
    agent = start_host_agent()
    registrator = start_registrator(
        "-deregister", "on-success", "consul://localhost:8500", DOCKER_HOST="unix:///run/podman.sock"
    )

    def wait_for_services(what, **wanted):
        def read_endpoints():
            return {it["Service"]: f"{it['ID']} {it['Address']}:{it['Port']}" for it in read_services(agent).values()}

        wait_for_value(read_endpoints, wanted, what, pause=0.2)

    wait_for_first_sync(registrator)
    web, job = f"dock-1:web:80 {HOST}:8081", f"dock-1:job:80 {HOST}:8082"
    run_shell(f"""run="podman run -d --pids-limit 0 --cgroup-parent /{get_control_group()}"
          $run --name web -p 8081:80 --expose 9000 -e SERVICE_NAME=web -e SERVICE_CHECK_DOCKER=1 --health-cmd 'test -e /well' tiny:1
          $run --name job -p 8082:80 -l SERVICE_NAME=job tiny:1 sh -c 'until test -e /end; do sleep 0.1; done; exit 3'
          $run --name shop -p 8083:80 -e SERVICE_NAME=shop tiny:1""")
    wait_for_services(
        "the registrator registers the containers that start", web=web, job=job, shop=f"dock-1:shop:80 {HOST}:8083"
    )
    # Podman 4.3 sends the event of a health check before it stores the result (its issue 19237), so only the event of
    # the next check is sure to show that result. The wait is shorter than the registrator's period of listing.
    run_shell("podman exec web touch /well; podman healthcheck run web; podman healthcheck run web")
    wait_until(
        lambda: agent.get("/v1/health/service/web?passing").json, "the check of a healthy container passes", seconds=30
    )
    run_shell("podman exec -d job touch /end; podman wait job; podman kill shop")
    wait_for_services("a killed container loses its service, and a failed container keeps it", web=web, job=job)
    api.kill()
    run_shell("podman rm -f -t 0 web")
    api.start()
    wait_for_services("a container that was removed while the API was down loses its service", job=job)
