#!/usr/bin/python3
"""short_jobs.py BINARY [JOBS] [--keep-tokens]: short jobs at a client agent of 200 MiB, in a network namespace of their own.

Each job has its own name, token, sidecar, xDS stream, leaf certificate, cached read and blocking query. It then
deregisters its service and deletes its token. The default is 50,000 jobs. The script prints the agent's live heap
up to twenty times, and the heap must level off. The exit code is 1 if a request fails.
"""

import contextlib
import os
import socket
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.extend(str(Path(__file__).resolve().parents[1] / "tests" / it) for it in ("support", "end-to-end"))
from harness.acl import ROOT, build_acl_config, build_token_header
from harness.sandbox import enter_sandbox
from harness.waiting import wait_until
from overload.agents import call, read_gauge, start_agent
from overload.sidecars import Sidecar

arguments = [it for it in sys.argv[1:] if it != "--keep-tokens"]
os.environ["PRAETOR_BINARY"], job_count = os.path.abspath(arguments[0]), int((arguments[1:] or [50_000])[0])


def send(method, path, body=None, token=ROOT):
    response = call(agent, method, path, body, token)
    assert response.status == 200, f"{method} {path} succeeds: {response}"
    return response


def run_job(n):
    name = f"job-{n}"
    token = send("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": name}]}).json
    own = build_token_header(token)
    send("PUT", "/v1/agent/service/register", {"Name": name, "Port": 80, "Connect": {"SidecarService": {}}}, own)
    proxy = Sidecar(agent, f"{name}-sidecar-proxy", token=token["SecretID"])
    send("GET", f"/v1/agent/connect/ca/leaf/{name}", token=own)
    send("GET", f"/v1/catalog/service/{name}?cached", token=own)
    send("GET", f"/v1/health/service/{name}?index=1&wait=10ms", token=own)
    wait_until(lambda: proxy.listeners, f"the sidecar of {name} gets its listener", pause=0.01)
    proxy.connection.shutdown(socket.SHUT_RDWR)
    send("PUT", f"/v1/agent/service/deregister/{name}", token=own)
    if "--keep-tokens" not in sys.argv:
        send("DELETE", f"/v1/acl/token/{token['AccessorID']}")


def measure_live_mib():
    """An idle agent collects its garbage within seconds, so the smallest sample of a pause is the live heap."""
    # The agent may have closed this thread's idle connection, and the first request then only notices that.
    call(agent, "GET", "/v1/status/leader")
    samples = []
    for _ in range(3):
        time.sleep(3)
        samples.append(read_gauge(agent, "go_memstats_alloc_bytes") / 2**20)
    return min(samples)


with enter_sandbox() as directory, contextlib.chdir(directory):
    config = {**build_acl_config(), "connect": {"ca_config": {"csr_max_per_second": 0}}}
    server, agent = start_agent(0, None, config), start_agent(1, 200, config, role=())
    wait_until(lambda: "RootCert" in call(agent, "GET", "/v1/connect/ca/roots").text, "the CA has a root certificate")
    began, step = time.monotonic(), max(500, job_count // 20)
    print("    jobs  seconds  live heap (MiB)  RSS (MiB)")
    with ThreadPoolExecutor(8) as pool:
        for done in range(step, job_count + 1, step):
            list(pool.map(run_job, range(done - step, done)))
            live = measure_live_mib()
            print(f"{done:8} {time.monotonic() - began:8.0f} {live:16.1f} {agent.read_memory_mib():10.0f}", flush=True)
