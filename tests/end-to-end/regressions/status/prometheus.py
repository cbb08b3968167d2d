"""A real Prometheus with the token and the configuration of the monitoring guide, and with the shipped rules."""

import http.client
import json
import re
import shutil
import textwrap
import urllib.parse

from harness.files import REPOSITORY, make_directory, write_file
from harness.processes import Process
from harness.waiting import wait_until


class Prometheus:
    """Scrapes three servers. `interval` replaces all intervals and timeouts of the guide, for example with "5s".

    With `hurries`, each minute of a rule's wait lasts 3 seconds, and each minute of a window lasts 15 seconds.
    """

    def __init__(self, servers, interval=None, hurries=False):
        guide = (REPOSITORY / "docs/howto/monitor-with-prometheus.md").read_text()
        files = make_directory()
        token = servers[0].create_token(re.search(r"-rules '(.*?)'", guide, re.S)[1])
        write_file(f"{files}/metrics.token", token["SecretID"])
        shutil.copy(f"{servers[0].config_dir}/tls/servers-ca.pem", files)
        rules = (REPOSITORY / "deploy/prometheus/alerts.yml").read_text()
        if hurries:
            rules = re.sub(r"for: (\d+)m", lambda it: f"for: {3 * int(it[1])}s", rules)
            rules = re.sub(r"\[(\d+)m\]", lambda it: f"[{15 * int(it[1])}s]", rules)
        write_file(f"{files}/praetor-alerts.yml", rules)
        config = textwrap.dedent(re.search(r"```yaml\n(.*?)```", guide, re.S)[1]).replace("/etc/prometheus", files)
        config = re.sub(r"10\.0\.0\.1(\d)", lambda it: servers[int(it[1]) - 1].address, config)
        write_file(f"{files}/prometheus.yml", re.sub(r": \d+s\n", f": {interval}\n", config) if interval else config)
        flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", "--web.listen-address=127.0.0.1:9090"]
        Process("prometheus", ["prometheus", "--log.level=warn", *flags], cwd=files).start()

    def query(self, expression):
        """The series, or None if Prometheus has not started or rejects the expression."""
        try:
            connection = http.client.HTTPConnection("127.0.0.1", 9090, timeout=10)
            connection.request("GET", "/api/v1/query?query=" + urllib.parse.quote(expression))
            response = connection.getresponse()
            return json.load(response)["data"]["result"] if response.status == 200 else None
        except OSError:
            return None

    def wait_for_series(self, expression, what, **options):
        overview = '{__name__=~"up|ALERTS|praetor_findings"}'
        wait_until(lambda: self.query(expression), what, pause=0.5, show=lambda: self.query(overview), **options)
