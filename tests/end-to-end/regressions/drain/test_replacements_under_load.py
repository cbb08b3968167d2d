"""A plain restart of an instance failed about one call in seven.

Expected: three hosts run the command line of the guide ten times, all at once, and no call fails. Neither the mesh nor
nginx retries a call, and the application drops its open requests when it stops.
"""

import http.client
import os
import re
import signal
import subprocess
import sys
import threading
from collections import Counter
from pathlib import Path

import pytest

from harness.agents import CONNECTION_ERRORS, Agent
from harness.clusters import start_client
from harness.files import REPOSITORY, make_directory, write_file
from harness.mesh import GRPC_PORT, register_sidecar, start_proxy, write_config_entry
from harness.processes import Process, build_environment
from harness.waiting import run_in_background, wait_until
from regressions.drain.instances import register, wait_for_passing

REPLACEMENTS = 10
APPLICATION = """
import http.server, os, sys, time

class Request(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        time.sleep(0.3)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{sys.argv[1]} {os.getpid()}".encode())

    def log_message(self, *_):
        pass

open(sys.argv[2], "w").write(str(os.getpid()))
time.sleep(2)
http.server.ThreadingHTTPServer(("", int(sys.argv[1])), Request).serve_forever()
"""
NGINX = """
daemon off; user root; pid nginx.pid; events {}
http {
  access_log off; client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
  upstream web { {{ range service "web" }} server {{ .Address }}:{{ .Port }}; {{ else }} server 127.0.0.1:65535 down; {{ end }} }
  server { listen 9000; location / { proxy_pass http://web; proxy_next_upstream off; } }
}
"""


class Host:
    """Runs one instance. Its `systemctl` kills the application, which a loop then starts again."""

    def __init__(self, number, is_meshed):
        self.agent = start_client(number, config=GRPC_PORT)
        self.directory = make_directory()
        port, pid = 8000 + number, f"{self.directory}/pid"
        program = write_file(f"{self.directory}/web.py", APPLICATION)
        Process("web", ["sh", "-c", f"while :; do {sys.executable} {program} {port} {pid}; done"]).start()
        os.chmod(write_file(f"{self.directory}/systemctl", f"#!/bin/sh\nkill -9 $(cat {pid})\n"), 0o755)
        os.symlink(self.agent.binary, f"{self.directory}/praetor")
        mesh = {"Connect": {"SidecarService": {"Port": 21100 + number}}} if is_meshed else {}
        register(self.agent, "web", Port=port, Check={"HTTP": f"http://127.0.0.1:{port}/", "Interval": "10s"}, **mesh)
        if is_meshed:
            start_proxy(self.agent, "-sidecar-for", "web")

    def deploy(self, line):
        env = {"PATH": f"{self.directory}:{os.environ['PATH']}", "CONSUL_HTTP_ADDR": f"{self.agent.address}:8500"}
        for _ in range(REPLACEMENTS):
            result = subprocess.run(["sh", "-c", line], env=build_environment(env), capture_output=True, text=True)
            assert result.returncode == 0, result


def start_nginx(agent):
    directory = make_directory()
    template, config = write_file(f"{directory}/nginx.tpl", NGINX), f"{directory}/nginx.conf"
    nginx = Process("nginx", ["nginx", "-p", directory, "-e", "stderr", "-c", config])
    reload = f"[ ! -e {directory}/nginx.pid ] || kill -{signal.SIGHUP:d} $(cat {directory}/nginx.pid)"
    command = [agent.binary, "template", "-wait", "200ms:1s", "-template", f"{template}:{config}:{reload}"]
    Process("template", command, env={"CONSUL_HTTP_ADDR": f"{agent.address}:8500"}).start()
    wait_until(Path(config).exists, "the template is rendered")
    nginx.start()


def call():
    """Returns the status and the body, or the error."""
    connection = http.client.HTTPConnection("127.0.0.1", 9000, timeout=60)
    try:
        connection.request("GET", "/")
        response = connection.getresponse()
        return response.status, response.read().decode()
    except CONNECTION_ERRORS as error:
        return None, repr(error)
    finally:
        connection.close()


@pytest.mark.full(reason="30 replacements take several minutes")
@pytest.mark.timeout(1500)
@pytest.mark.parametrize("balancer", ["proxy", "nginx"])
def test_ten_replacements_of_three_instances_fail_no_call(balancer):
    guide = (REPOSITORY / "docs/howto/deploy-without-failed-calls.md").read_text()
    line = re.search(r"praetor drain -service web && .*", guide)[0]
    server = Agent(config=GRPC_PORT)
    write_config_entry(server, "service-defaults", "web", Protocol="http")
    hosts = [Host(number, is_meshed=balancer == "proxy") for number in (1, 2, 3)]
    wait_for_passing(server, "n1/web", "n2/web", "n3/web")
    if balancer == "proxy":
        wait_for_passing(server, *(f"n{it}/web-sidecar-proxy" for it in (1, 2, 3)), endpoint="connect")
        start_proxy(server, "-proxy-id", register_sidecar(server, "client", ["web"]))
    else:
        start_nginx(server)
    wait_until(lambda: call()[0] == 200, "a call reaches an instance", show=call)
    done = threading.Event()

    def send():
        responses = Counter()
        while not done.is_set():
            responses[call()] += 1
        return responses

    def watch():
        index, fewest = 0, 3
        while not done.is_set():
            response = server.get(f"/v1/health/service/web?passing&index={index}&wait=2s")
            index, fewest = response.index, min(fewest, len(response.json))
        return fewest

    clients, watched = [run_in_background(send) for _ in range(6)], run_in_background(watch)
    deployments = [run_in_background(lambda host=host: host.deploy(line)) for host in hosts]
    for deployment in deployments:
        deployment.result()
    done.set()

    responses = sum((it.result() for it in clients), Counter())
    print(f"{responses.total()} calls reached {len(responses)} processes")
    assert {key: count for key, count in responses.items() if key[0] != 200} == {}, "no call fails"
    assert watched.result() >= 1, "one instance is always healthy"
    assert len(responses) > REPLACEMENTS, "the calls have moved to new processes"
