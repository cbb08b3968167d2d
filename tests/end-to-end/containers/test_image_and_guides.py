"""The Dockerfile, the compose files, and the commands of the guide to the registrator.

There is no registry, so both base images are one made from Debian's packages, in which apt-get does nothing. In the first stage
eng/publish.sh only copies the executable under test. PRAETOR_BASE is the tar file of that image.
"""

import os
import re

from containers.engine import HOST, read_services, run_shell, start_engine, start_host_agent, wait_for_command
from harness.files import REPOSITORY, get_binary, make_directory, write_file
from harness.waiting import wait_until


def test_image_compose_files_and_guide_work():
    start_engine()
    os.chdir(make_directory())
    write_file("eng/publish.sh", '#!/bin/sh\ninstall -D praetor "$1/praetor"\n')
    run_shell(
        f"""docker import -c 'ENV PATH=/usr/local/bin:/usr/bin:/usr/sbin' - base <{os.environ["PRAETOR_BASE"]}
           printf 'FROM base\\nRUN ln -s /bin/true /usr/local/bin/apt-get' | docker build -t debian:13-slim -t mcr.microsoft.com/dotnet/sdk:11.0 -
           chmod +x eng/publish.sh; cp {get_binary()} praetor; cp -r {REPOSITORY}/deploy {REPOSITORY}/LICENSE .
           docker build -f deploy/container/Dockerfile -t praetor ."""
    )

    def compose(file):
        return f"docker-compose -f deploy/container/{file}.yaml"

    client = f"{compose('compose')} exec -T client"
    run_shell(f"{compose('compose')} up -d")
    wait_for_command(
        f"test $({client} consul members | grep -c alive) = 4 && {client} consul kv put a b",
        "compose.yaml starts four agents with a leader",
    )
    wait_for_command(
        "docker top container_client_1 -o pid,uid,args | grep -E '^ *[0-9]+ +[1-9][0-9]* +.*consul agent'",
        "the agent does not run as root",
    )
    run_shell(
        "docker run -d --name web --network container_default --expose 80 -e SERVICE_NAME=web -e SERVICE_CHECK_HTTP=/ -e SERVICE_CHECK_INTERVAL=1s tiny:1"
    )
    wait_for_command(
        "curl -fs 'localhost:8500/v1/health/service/web?passing' | grep registrator:web:80",
        "the registrator of compose.yaml registers a container, whose check passes",
    )
    run_shell(f"docker rm -f web; {compose('compose')} down; {compose('compose')} up -d")
    wait_for_command(f"{client} consul kv get a | grep b", "the volumes keep the KV entries")
    run_shell(f"{compose('compose')} down -v; {compose('datacenters')} up -d")
    wait_for_command(
        "curl -fs 'localhost:8501/v1/catalog/nodes?dc=bj' | grep bj3",
        "one datacenter of datacenters.yaml reads the catalog of the other",
    )
    run_shell(f"{compose('datacenters')} down -v")

    # The guide, with an agent on the host and the services that gliderlabs/registrator has left.
    agent = start_host_agent()
    agent.put("/v1/agent/service/register", {"ID": "dock-1:gone:80", "Name": "gone"})
    run_shell("docker tag tiny:1 nginx; docker run -d --name registrator tiny:1")
    blocks = re.findall(r"```sh\n(.*?)```", open(f"{REPOSITORY}/docs/howto/register-containers.md").read(), re.S)
    start, run, query, stop, replace = (block.replace("docker stop", "docker stop -t 0") for block in blocks)
    for how, block in (("new", start), ("replacing", replace)):
        run_shell(block + run)
        wait_for_command(
            f"({query}) | grep '{HOST}.*8080'", f"the guide's {how} registrator registers a healthy service"
        )
        run_shell(stop + "docker rm web")
        wait_until(
            lambda: not read_services(agent),
            f"the guide's {how} registrator removes the service of a stopped container",
            show=lambda: read_services(agent),
        )
        run_shell("docker rm -f praetor-registrator")
