"""50 containers come and go while the engine, the agent and the registrator are killed in turn. After each turn the agent must have
exactly the services of the running containers, and that of another program."""

import json
import os
import random
import signal

from containers.engine import (
    read_services,
    run_shell,
    start_engine,
    start_host_agent,
    start_registrator,
    wait_for_engine,
)
from harness.files import make_directory
from harness.waiting import wait_until


def test_services_match_containers_after_each_kill():
    engine = start_engine("--live-restore")
    agent = start_host_agent(config={"service": {"id": "dock-2:other:80", "name": "other"}})
    registrator = start_registrator("consul://localhost:8500")
    choice, names = random.Random(1 + int(os.environ.get("PRAETOR_SEED") or 0)), (f"c{number}" for number in range(50))

    def list_containers():
        ids = run_shell("docker ps -q").split()
        return json.loads(run_shell("docker inspect " + " ".join(ids))) if ids else []

    def read_expected_ports():
        return {"dock-2:other:80": 0} | {
            it["Config"]["Labels"].get("SERVICE_ID", f"dock-1:{it['Name'][1:]}:80"): int(
                it["NetworkSettings"]["Ports"]["80/tcp"][0]["HostPort"]
            )
            for it in list_containers()
        }

    def read_ports():
        return {id: it["Port"] for id, it in read_services(agent).items()}

    def change_containers():
        before = [it["Id"] for it in list_containers()]
        lines = [
            f"docker {verb} {id}"
            for verb, id in zip(("rm -f", "kill", "restart -t 0"), choice.sample(before, min(3, len(before))))
        ]
        for _ in range(5):
            name = next(names)
            lines.append(
                f"docker run -d --name {name} -p 80 {choice.choice(['', f'-l SERVICE_ID={name}', '--restart always'])} tiny:1"
            )
        run_shell("\n".join(f"{line} & all+=($!)" for line in lines) + '\nfor one in "${all[@]}"; do wait "$one"; done')

    def kill_registrator():
        registrator.kill()
        change_containers()
        registrator.start()

    def kill_agent(data_dir=None):
        agent.kill()
        change_containers()
        agent.data_dir = data_dir or agent.data_dir
        agent.start()

    def replace_agent():
        kill_agent(make_directory())

    def kill_engine():
        change_containers()
        victim = choice.choice(list_containers())
        engine.kill()
        os.kill(victim["State"]["Pid"], signal.SIGKILL)
        os.remove("/var/run/docker.pid")
        # containerd exits with the engine, but the next engine would wait for it until process 1 has reaped it.
        os.remove("/var/run/docker/containerd/containerd.pid")
        engine.start()
        wait_for_engine()

    def kill_engine_while_registrator_is_frozen():
        registrator.freeze()
        kill_engine()
        registrator.resume()

    for turn in (
        kill_registrator,
        kill_agent,
        kill_engine,
        replace_agent,
        kill_engine_while_registrator_is_frozen,
    ) * 2:
        turn()
        wait_until(
            lambda: read_ports() == read_expected_ports(),
            f"the agent has exactly the expected services after the turn {turn.__name__}",
            pause=0.5,
            show=lambda: (read_ports(), read_expected_ports()),
        )
