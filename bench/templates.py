#!/usr/bin/env python3
"""What one template over a large catalog costs `praetor template`: the first render, the delay of a change, and memory.

    bench/templates.py --binary PATH [--agent PATH] [--services 1000] [--instances 10] [--changes 20] [--net N]

A development agent on 127.N.0.1 has the services, each with an instance and a check on each node. A change counts from the request
that makes it until the file on disk is replaced; the template has no wait.
"""

import argparse
import contextlib
import http.client
import json
import os
import statistics
import sys
import tempfile
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests/support"))
from harness.agents import AgentProcess
from harness.processes import Process
from harness.waiting import wait_until

TEMPLATE = """{{ range services }}upstream {{ .Name }} {
{{ range service .Name }}  server {{ .Address }}:{{ .Port }};
{{ end }}}
{{ end }}"""


def until(what, condition, process):
    wait_until(condition, what, seconds=120, pause=0.002, show=process.read_log)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", required=True)
    parser.add_argument("--agent", help="the agent's executable; by default the same")
    for name, default in (("services", 1000), ("instances", 10), ("changes", 20), ("net", 29)):
        parser.add_argument(f"--{name}", type=int, default=default)
    options = parser.parse_args()
    host = f"127.{options.net}.0.1"
    connection = http.client.HTTPConnection(host, 8500)

    def ask(method, path, body=None):
        try:
            connection.request(method, path, body and json.dumps(body))
            response = connection.getresponse()
            return response.read() if response.status == 200 else response.read() and b""
        except OSError:
            return connection.close() or b""

    def register(service, node, port):
        name = f"service-{service}"
        entry = {
            "Node": f"node-{node}",
            "Address": f"10.0.{node // 250}.{node % 250 + 1}",
            "Service": {"Service": name, "Port": port, "Tags": ["http"]},
            "Check": {
                "CheckID": name,
                "Name": "http",
                "ServiceID": name,
                "Status": "passing",
                "Output": f"GET /{name}/{node}: 200 OK",
            },
        }
        if not ask("PUT", "/v1/catalog/register", entry):
            raise SystemExit("the agent rejected a registration")

    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        limits = f"limits {{ http_max_conns_per_client = {options.services + 100} }}"
        flags = ["-dev", "-log-level=err", f"-bind={host}", f"-client={host}", "-hcl", limits]
        binary = os.path.abspath(options.agent or options.binary)
        agent = AgentProcess("agent", flags, address=host, binary=binary, log=f"{directory}/agent.log").start(
            wait=False
        )
        stack.callback(agent.kill)
        until("the agent leads", lambda: b"serfHealth" in ask("GET", "/v1/health/state/passing"), agent)
        for service in range(options.services):
            for node in range(options.instances):
                register(service, node, 8000)
        with open(f"{directory}/in.tpl", "w", encoding="utf-8") as file:
            file.write(TEMPLATE)

        out, began = f"{directory}/out.conf", time.monotonic()
        command = [
            os.path.abspath(options.binary),
            "template",
            "-log-level=err",
            f"-consul-addr={host}:8500",
            "-template=in.tpl:out.conf",
        ]
        renderer = Process("template", command, log=f"{directory}/template.log", cwd=directory).start()
        stack.callback(renderer.kill)
        until("the template is rendered", lambda: os.path.exists(out), renderer)
        print(f"first render: {time.monotonic() - began:.2f} s")

        delays = []
        for change in range(options.changes):
            time.sleep(0.25)  # so that each change finds the renderer idle
            before, began = os.stat(out).st_ino, time.monotonic()
            register(change % options.services, 0, 9000 + change)
            until("the change is rendered", lambda: os.stat(out).st_ino != before, renderer)
            delays.append((time.monotonic() - began) * 1000)
        print(f"a change on disk: median {statistics.median(delays):.0f} ms, longest {max(delays):.0f} ms")
        for when, pause in (("after the changes", 0), ("8 s later", 8)):
            time.sleep(pause)
            with open(f"/proc/{renderer.pid}/status", encoding="utf-8") as status:
                sizes = {
                    line.split(":")[0]: int(line.split()[1]) // 1024
                    for line in status
                    if line.startswith(("VmHWM", "VmRSS", "RssAnon"))
                }
            print(
                f"memory {when}: {sizes['VmRSS']} MiB resident, of which {sizes['RssAnon']} anonymous; {sizes['VmHWM']} MiB at most"
            )


if __name__ == "__main__":
    main()
