"""After `init` and `join`, DNS and HTTPS work, the cluster's settings reach the agents, and clients without
permissions gain nothing.
"""

import glob
import os
import ssl
import subprocess
import urllib.error
import urllib.request

from harness.files import get_binary, make_directory
from harness.machines import Machine
from harness.waiting import wait_until


def test_init_sets_up_dns_https_and_settings():
    exposed = Machine(2, "exposed", {"acl": {"tokens": {"default": "left-over"}}}).set_up("init")
    assert exposed.returncode == 1 and "acl.tokens.default" in exposed.err, "a server may not have a default token"

    server, worker = Machine(0, "s1"), Machine(1, "worker")
    _, for_clients = server.init()
    got = worker.set_up("join", "-", input=for_clients)
    assert got.returncode == 0, "a client agent joins with a token from standard input"
    worker.start()
    ca = f"{server.config_dir}/tls/servers-ca.pem"

    def run(*command, env=None):
        got = worker.run_cli(*command, env=env)
        assert got.returncode == 0, " ".join(command)
        return got.out

    def get_https(path, headers=None, trust=ssl.create_default_context(cafile=ca), host=server.address):
        """The status and the body, or None and the reason why no connection was made."""
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust)
        )
        try:
            with opener.open(urllib.request.Request(f"https://{host}:8501{path}", headers=headers or {})) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as denied:
            return denied.code, ""
        except urllib.error.URLError as failure:
            return None, str(failure)

    web_token = server.run_cli("services", "token", "web", "-node", "worker").out.strip()
    run("services", "add", "web", "-port", "8080", env={"CONSUL_HTTP_TOKEN": web_token})
    for agent in (server, worker):
        wait_until(
            lambda: agent.resolve("web.service.consul") == [worker.address], f"DNS of {agent.node} finds the service"
        )
    assert worker.get("/v1/catalog/services").json == {}, "the anonymous token finds no service"
    dns = open(f"{worker.data_dir}/cluster-dns-token").read()
    assert worker.put("/v1/agent/service/register", {"Name": "web"}, headers={"X-Consul-Token": dns}).status == 403, (
        "the DNS token cannot write"
    )
    assert (
        dns
        not in worker.get("/v1/agent/self", headers=worker.management_headers).text
        + worker.read_log()
        + server.read_log()
    ), "no agent shows the DNS token"

    assert get_https("/")[0] == 200, (
        f"the server has the web UI on its address, with a certificate for that address: {get_https('/')}"
    )
    assert "consul_raft" in get_https("/v1/agent/metrics?format=prometheus", server.management_headers)[1], (
        "the server has the metrics for Prometheus"
    )
    assert get_https("/v1/agent/metrics")[0] == 403 and get_https("/v1/praetor/backup-plan")[0] == 403, (
        "the metrics and the backup plan need a token"
    )
    assert "refused" in get_https("/", host=worker.address)[1], "a client agent has no HTTPS port"
    mesh_roots = "".join(it["RootCert"] for it in server.manage("GET", "/v1/connect/ca/roots")["Roots"])
    assert "CERTIFICATE_VERIFY_FAILED" in get_https("/", trust=ssl.create_default_context(cadata=mesh_roots))[1], (
        "the CA that signs for client agents is not that of HTTPS"
    )

    # The user 61234 has no account, and therefore no home directory.
    got = subprocess.run(
        [
            "unshare",
            "--map-user=61234",
            get_binary(),
            "members",
            "-http-addr",
            f"https://{server.address}:8501",
            "-ca-file",
            ca,
            "-tls-server-name",
            "s1",
        ],
        env={name: value for name, value in os.environ.items() if name != "HOME"},
        capture_output=True,
        text=True,
    )
    assert "worker" in got.stdout, "the certificate is for the server's name, and TLS needs no home directory"

    backups = make_directory()
    run("settings", "backups", backups)
    wait_until(lambda: glob.glob(f"{backups}/*.snap"), "the leader takes a backup without a restart")
    run("settings", "journal", "-keep", "app/")
    shown = run("settings", "show")
    assert all(it in shown for it in ("praetor-dns", backups, '"app/", except under "vault/"')), (
        f"all settings are shown: {shown}"
    )

    assert "allows more" in worker.run_cli("settings", "dns", "-policy", "global-management", "on").err, (
        "DNS cannot get a policy that writes"
    )
    run("settings", "dns", "off")
    wait_until(lambda: "NXDOMAIN" in worker.dig("web.service.consul"), "one command turns DNS off on another node")
    run("settings", "dns", "on")
    wait_until(
        lambda: (
            open(f"{worker.data_dir}/cluster-dns-token").read() not in ("", dns)
            and worker.resolve("web.service.consul")
        ),
        "one command turns DNS on again, with a new secret",
    )

    run("services", "remove", "web")
    assert "Service web" not in run("acl", "token", "list"), "the service's token is deleted"
    wait_until(lambda: "web" not in server.manage("GET", "/v1/catalog/services"), "the service leaves the catalog")
