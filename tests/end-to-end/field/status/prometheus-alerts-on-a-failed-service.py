"""Prometheus scrapes a cluster from `init`, with the guide's token and configuration and with the shipped rules.
Expected: one alert fires when the last instance of a service fails, and resolves although the leader has since been lost."""

# full: the rule waits for a minute
import atexit
import pathlib
import shutil
import textwrap
import urllib.parse

from verdicts import *

root = pathlib.Path(__file__).resolve().parents[4]
guide = (root / "docs/howto/monitor-with-prometheus.md").read_text()
servers, (worker,) = healthy_cluster(clients=1)
files = temp()
write(f"{files}/metrics.token", servers[0].token(re.search(r"-rules '(.*?)'", guide, re.S)[1])["SecretID"])
shutil.copy(f"{servers[0].files}/tls/servers-ca.pem", files)
shutil.copy(root / "deploy/prometheus/alerts.yml", f"{files}/praetor-alerts.yml")
config = textwrap.dedent(re.search(r"```yaml\n(.*?)```", guide, re.S)[1]).replace("/etc/prometheus", files)
config = re.sub(r"10\.0\.0\.1(\d)", lambda it: servers[int(it[1]) - 1].host, config)
write(f"{files}/prometheus.yml", re.sub(r": \d+s\n", ": 5s\n", config))
flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", f"--web.listen-address={worker.host}:9090"]
atexit.register(subprocess.Popen(["prometheus", "--log.level=warn", *flags], cwd=files).kill)


def query(expression):
    """The series, or None if Prometheus has not started or rejects the expression."""
    try:
        connection = http.client.HTTPConnection(worker.host, 9090, timeout=10)
        connection.request("GET", "/api/v1/query?query=" + urllib.parse.quote(expression))
        response = connection.getresponse()
        return json.load(response)["data"]["result"] if response.status == 200 else None
    except OSError:
        return None


def holds(expression, what):
    check(until(lambda: query(expression), 0.5), what, query('{__name__=~"up|ALERTS|praetor_findings"}'))


def report(instance, result):
    worker.manage("PUT", f"/v1/agent/check/{result}/service:{instance}")


for instance in ("a", "b"):
    registration = {"ID": instance, "Name": "billing", "Check": {"TTL": "1h", "Status": "passing"}}
    worker.manage("PUT", "/v1/agent/service/register", registration)
passing = 'praetor_service_instances{service_name="billing",status="passing"}'
holds(f"sum(up) == 6 and count({passing} == 2) == 3", "all servers report both instances")
holds("absent(ALERTS)", "a healthy cluster has no pending alert")
holds("count(praetor_server_disk_free_bytes > 0) == 9", "each server reports all disks")
panels = json.loads((root / "deploy/grafana/praetor.json").read_text())["panels"]
queries = [target["expr"].replace("$__rate_interval", "1m") for panel in panels for target in panel.get("targets", [])]
check(not (got := [it for it in queries if query(it) is None]), "Prometheus accepts the dashboard's queries", got)

down = 'ALERTS{alertname="PraetorServiceDown",service_name="billing"}'
report("a", "fail")
holds('ALERTS{kind="service-degraded"} and on () ' + f"absent({down})", "one failed instance is only a warning")
report("b", "fail")
# Two steps, because each step may wait for only a minute.
holds('time() - ALERTS_FOR_STATE{alertname="PraetorServiceDown"} > 30', "the alert is pending for half of its minute")
holds(f'count({down} and ALERTS{{alertstate="firing"}}) == 1', "one alert fires")

leader = next(it for it in servers if it.get("/v1/status/leader").json == f"{it.host}:8300")
leader.stop(signal.SIGKILL)
holds('ALERTS{alertname="PraetorServerMissing"}', "the other servers report the lost leader")
report("a", "pass")
holds(f"count({passing} == 1) == 2 and on () absent({down})", "the alert resolves under the new leader")
done()
