"""The leader runs 1,000 external checks, and removes a stopped PostgreSQL server from DNS. hashicorp/consul#259, #295, #4709 and #10057."""
# full: It runs three servers and PostgreSQL for many intervals.

import atexit
import collections
import glob
import http.server
import threading

from cluster import *

INTERVAL, COUNT, TARGET = 5, 1000, address(9)
probes = collections.Counter()


class Endpoint(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        probes[self.path] += 1
        self.send_response(503 if self.path == "/0" else 200)
        self.end_headers()
        self.wfile.write(f"request {probes[self.path]}".encode())

    def log_message(self, *_):
        pass


def postgres(*arguments):
    program = max(glob.glob("/usr/lib/postgresql/*/bin/pg_ctl"))
    user = "nobody" if os.getuid() == 0 else None
    return subprocess.run([program, "-s", "-D", f"{directory}/data", *arguments], user=user, cwd="/").returncode


def start_postgres():
    check(
        postgres("start", "-l", f"{directory}/log", "-o", f"-h {TARGET} -p 15432 -k {directory}") == 0,
        "PostgreSQL starts",
    )


def await_probes():
    """A check's second probe starts only after the leader has handled the first result."""
    probes.clear()
    check(until(lambda: all(probes[f"/{n}"] >= 2 for n in range(COUNT))), "every check runs twice")


def read_checks():
    found = until(lambda: ask(agent, "/v1/health/state/any?node-meta=external-node:true"))
    return {it["Node"]: (it["Status"], it["ModifyIndex"]) for it in found}


def resolve():
    return agent.short("db.service.consul")


directory = temp()
os.chmod(directory, 0o777)
postgres("init", "-o", "--no-sync -A trust")
atexit.register(postgres, "stop", "-m", "immediate")
start_postgres()
http.server.ThreadingHTTPServer.request_queue_size = COUNT
# A leader that is killed, or whose setting changes, closes the connections of its running probes.
http.server.ThreadingHTTPServer.handle_error = lambda *_: None
threading.Thread(target=http.server.ThreadingHTTPServer((TARGET, 18080), Endpoint).serve_forever, daemon=True).start()

# Nothing listens at this proxy, so a probe that used it would fail.
servers = group(env={"http_proxy": f"http://{TARGET}:1", "no_proxy": "none", "NO_PROXY": "none"})
agent = leader(servers)
for n in range(COUNT):
    definition = {"HTTP": f"http://{TARGET}:18080/{n}", "Interval": f"{INTERVAL}s"}
    node = {"Node": f"ext-{n}", "Address": TARGET, "NodeMeta": {"external-node": "true", "external-probe": "true"}}
    agent.put("/v1/catalog/register", {**node, "Checks": [{"Name": "http", "Definition": definition}]})

add = ("services", "add-external", "db", "-address", TARGET, "-port", "15432", "-interval", f"{INTERVAL}s")
check("External checks are off" in agent.cli(*add).err and not probes, "nothing runs while the feature is off")
listed = agent.cli("settings", "external-checks", "-allow", f"{TARGET}/32")
check(listed.out.count("GET http://") == COUNT, "turning the feature on lists the definitions", listed.err)
check("not an external node" in agent.cli(*add, "-node", agent.node).err, "an agent's node is rejected")
added = agent.cli(*add)
check(until(resolve) == [TARGET], "one command brings the database into DNS", added.err)
await_probes()
before = read_checks()
failing = [node for node, (state, _) in before.items() if state != "passing"]
check(failing == ["ext-0"], "each check has its endpoint's status", failing)

agent.cli(*add)
agent.stop(signal.SIGKILL)
agent = leader([it for it in servers if it is not agent])
await_probes()
check(read_checks() == before, "neither a repeated command nor a new leader changes a check")
snapshot = agent.get("/v1/snapshot").body

postgres("stop", "-m", "fast")
stopped = time.monotonic()
until(lambda: status(agent.dig("db.service.consul")) == "NXDOMAIN")
elapsed = time.monotonic() - stopped
check(elapsed < 2 * INTERVAL, f"the stopped database leaves DNS within two intervals ({elapsed:.1f} s)")

check("External checks: off" in agent.cli("settings", "external-checks", "off").out, "the feature can be turned off")
check(agent.put("/v1/snapshot", snapshot).status == 200, "a restore brings back the setting and the passing check")
check(until(lambda: not resolve()), "the checks run after the restore")
start_postgres()
check(until(resolve) == [TARGET], "the restarted database returns to DNS")
done()
