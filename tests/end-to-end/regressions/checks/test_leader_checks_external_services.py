"""The leader runs 1,000 external checks, and removes a stopped PostgreSQL server from DNS. hashicorp/consul#259,
#295, #4709 and #10057.
"""

import collections
import glob
import http.server
import os
import subprocess
import threading
import time

import pytest

from harness.clusters import start_cluster, wait_for_leader
from harness.dns import parse_status
from harness.files import make_directory
from harness.hosts import get_address
from harness.waiting import wait_until

INTERVAL, COUNT, TARGET = 5, 1000, get_address(9)


@pytest.mark.full(reason="It runs three servers and PostgreSQL for many intervals")
def test_leader_checks_external_services(request):
    probes = collections.Counter()

    class Endpoint(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            probes[self.path] += 1
            self.send_response(503 if self.path == "/0" else 200)
            self.end_headers()
            self.wfile.write(f"request {probes[self.path]}".encode())

        def log_message(self, *_):
            pass

    def run_pg_ctl(*arguments):
        program = max(glob.glob("/usr/lib/postgresql/*/bin/pg_ctl"))
        user = "nobody" if os.getuid() == 0 else None
        return subprocess.run([program, "-s", "-D", f"{directory}/data", *arguments], user=user, cwd="/").returncode

    def start_postgres():
        assert run_pg_ctl("start", "-l", f"{directory}/log", "-o", f"-h {TARGET} -p 15432 -k {directory}") == 0, (
            "PostgreSQL starts"
        )

    def wait_for_probes():
        """A check's second probe starts only after the leader has handled the first result."""
        probes.clear()
        wait_until(lambda: all(probes[f"/{n}"] >= 2 for n in range(COUNT)), "every check runs twice")

    def read_checks():
        found = wait_until(
            lambda: agent.try_get("/v1/health/state/any?node-meta=external-node:true"),
            "the leader lists the external checks",
        )
        return {it["Node"]: (it["Status"], it["ModifyIndex"]) for it in found}

    def resolve():
        return agent.resolve("db.service.consul")

    directory = make_directory()
    os.chmod(directory, 0o777)
    run_pg_ctl("init", "-o", "--no-sync -A trust")
    # A killed PostgreSQL server would leave its shared memory behind.
    request.addfinalizer(lambda: run_pg_ctl("stop", "-m", "immediate"))
    start_postgres()
    http.server.ThreadingHTTPServer.request_queue_size = COUNT
    # A leader that is killed, or whose setting changes, closes the connections of its running probes.
    http.server.ThreadingHTTPServer.handle_error = lambda *_: None
    threading.Thread(
        target=http.server.ThreadingHTTPServer((TARGET, 18080), Endpoint).serve_forever, daemon=True
    ).start()

    # Nothing listens at this proxy, so a probe that used it would fail.
    servers = start_cluster(env={"http_proxy": f"http://{TARGET}:1", "no_proxy": "none", "NO_PROXY": "none"})
    agent = wait_for_leader(servers)
    for n in range(COUNT):
        definition = {"HTTP": f"http://{TARGET}:18080/{n}", "Interval": f"{INTERVAL}s"}
        node = {"Node": f"ext-{n}", "Address": TARGET, "NodeMeta": {"external-node": "true", "external-probe": "true"}}
        agent.put("/v1/catalog/register", {**node, "Checks": [{"Name": "http", "Definition": definition}]})

    add = ("services", "add-external", "db", "-address", TARGET, "-port", "15432", "-interval", f"{INTERVAL}s")
    assert "External checks are off" in agent.run_cli(*add).err and not probes, "nothing runs while the feature is off"
    listed = agent.run_cli("settings", "external-checks", "-allow", f"{TARGET}/32")
    assert listed.out.count("GET http://") == COUNT, "turning the feature on lists the definitions"
    assert "not an external node" in agent.run_cli(*add, "-node", agent.node).err, "an agent's node is rejected"
    added = agent.run_cli(*add)
    assert wait_until(resolve, "the database resolves") == [TARGET], (
        f"one command brings the database into DNS: {added.err}"
    )
    wait_for_probes()
    before = read_checks()
    failing = [node for node, (state, _) in before.items() if state != "passing"]
    assert failing == ["ext-0"], "each check has its endpoint's status"

    agent.run_cli(*add)
    agent.kill()
    agent = wait_for_leader([it for it in servers if it is not agent])
    wait_for_probes()
    assert not read_checks().items() ^ before.items(), "neither a repeated command nor a new leader changes a check"
    snapshot = agent.get("/v1/snapshot").body

    run_pg_ctl("stop", "-m", "fast")
    stopped = time.monotonic()
    wait_until(lambda: parse_status(agent.dig("db.service.consul")) == "NXDOMAIN", "the stopped database leaves DNS")
    elapsed = time.monotonic() - stopped
    assert elapsed < 2 * INTERVAL, f"the stopped database leaves DNS within two intervals ({elapsed:.1f} s)"

    assert "External checks: off" in agent.run_cli("settings", "external-checks", "off").out, (
        "the feature can be turned off"
    )
    assert agent.put("/v1/snapshot", snapshot).status == 200, "a restore brings back the setting and the passing check"
    wait_until(lambda: not resolve(), "the checks run after the restore")
    start_postgres()
    assert wait_until(resolve, "the database resolves again") == [TARGET], "the restarted database returns to DNS"
