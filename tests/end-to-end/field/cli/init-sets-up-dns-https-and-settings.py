"""After `init` and `join`, DNS and HTTPS work, the cluster's settings reach the agents, and clients without permissions gain nothing."""

import glob
import ssl
import urllib.error
import urllib.request

from machines import *

exposed = Machine(2, "exposed", {"acl": {"tokens": {"default": "left-over"}}}).set_up("init")
check(
    exposed.returncode == 1 and "acl.tokens.default" in exposed.err,
    "a server may not have a default token",
    exposed.err,
)

server, worker = Machine(0, "s1"), Machine(1, "worker")
_, for_clients = server.init()
check(
    (got := worker.set_up("join", "-", input=for_clients)).returncode == 0,
    "a client agent joins with a token from standard input",
    got.err,
)
worker.start()
ca = f"{server.files}/tls/servers-ca.pem"


def must(*command, env=None):
    check((got := worker.cli(*command, env=env)).returncode == 0, " ".join(command), got.out + got.err)
    return got.out


def https(path, headers=None, trust=ssl.create_default_context(cafile=ca), host=server.host):
    """The status and the body, or None and the reason why no connection was made."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
    try:
        with opener.open(urllib.request.Request(f"https://{host}:8501{path}", headers=headers or {})) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as denied:
        return denied.code, ""
    except urllib.error.URLError as failure:
        return None, str(failure)


web_token = server.cli("services", "token", "web", "-node", "worker").out.strip()
must("services", "add", "web", "-port", "8080", env={"CONSUL_HTTP_TOKEN": web_token})
for agent in (server, worker):
    check(
        until(lambda: agent.short("web.service.consul") == [worker.host]),
        f"DNS of {agent.node} finds the service",
        agent.output()[-600:],
    )
check(worker.get("/v1/catalog/services").json == {}, "the anonymous token finds none")
dns = open(f"{worker.data}/cluster-dns-token").read()
check(
    worker.put("/v1/agent/service/register", {"Name": "web"}, headers={"X-Consul-Token": dns}).status == 403,
    "the DNS token cannot write",
)
check(
    dns not in worker.get("/v1/agent/self", headers=ROOT).text + worker.output() + server.output(),
    "no agent shows the DNS token",
)

check(https("/")[0] == 200, "the server has the web UI on its address, with a certificate for that address", https("/"))
check("consul_raft" in https("/v1/agent/metrics?format=prometheus", ROOT)[1], "and the metrics for Prometheus")
check(https("/v1/agent/metrics")[0] == 403 and https("/v1/praetor/backup-plan")[0] == 403, "but not without a token")
check("refused" in https("/", host=worker.host)[1], "a client agent has no HTTPS port")
mesh_roots = "".join(it["RootCert"] for it in server.manage("GET", "/v1/connect/ca/roots")["Roots"])
check(
    "CERTIFICATE_VERIFY_FAILED" in https("/", trust=ssl.create_default_context(cadata=mesh_roots))[1],
    "the CA that signs for client agents is not that of HTTPS",
)

# The user 61234 has no account, and therefore no home directory.
got = subprocess.run(
    [
        "unshare",
        "--map-user=61234",
        BINARY,
        "members",
        "-http-addr",
        f"https://{server.host}:8501",
        "-ca-file",
        ca,
        "-tls-server-name",
        "s1",
    ],
    env={name: value for name, value in os.environ.items() if name != "HOME"},
    capture_output=True,
    text=True,
)
check("worker" in got.stdout, "the certificate is for the server's name, and TLS needs no home directory", got.stderr)

backups = temp()
must("settings", "backups", backups)
check(
    until(lambda: glob.glob(f"{backups}/*.snap")), "the leader takes a backup without a restart", server.output()[-600:]
)
must("settings", "journal", "-keep", "app/")
shown = must("settings", "show")
check(
    all(it in shown for it in ("praetor-dns", backups, '"app/", except under "vault/"')),
    "all settings are shown",
    shown,
)

check(
    "allows more" in worker.cli("settings", "dns", "-policy", "global-management", "on").err,
    "DNS cannot get a policy that writes",
)
must("settings", "dns", "off")
check(until(lambda: "NXDOMAIN" in worker.dig("web.service.consul")), "one command turns DNS off on another node")
must("settings", "dns", "on")
check(
    until(
        lambda: open(f"{worker.data}/cluster-dns-token").read() not in ("", dns) and worker.short("web.service.consul")
    ),
    "and on again, with a new secret",
)

must("services", "remove", "web")
check("Service web" not in must("acl", "token", "list"), "the service's token is deleted")
check(until(lambda: "web" not in server.manage("GET", "/v1/catalog/services")), "and so is its registration")
done()
