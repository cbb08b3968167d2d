#!/usr/bin/env python3
"""record_machines.py EXECUTABLE: stores a server from `init` and a client agent from `join`. See README.md."""

import glob
import http.client
import json
import os
import re
import sys
import tarfile
import time
import uuid
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from harness.files import make_directory
from harness.machines import Machine
from harness.sandbox import enter_sandbox
from harness.waiting import WAIT_SECONDS, wait_until
from harness.web import serve_http

CENTURY = "876000h"
# Without these settings, the data would expire, or the client agent would forget the other members when it stops.
CLIENT_SETTINGS = {"leave_on_terminate": False, "retry_interval": "1s"}
SERVER_SETTINGS = {
    "server_rejoin_age_max": CENTURY,
    "journal": {"max_age": CENTURY},
    "connect": {"ca_config": {"root_cert_ttl": CENTURY}},
    "raft_logstore": {"wal": {"segment_size_mb": 1}},
}
# With these variables, the S3 client looks for no other credentials.
SERVER_VARIABLES = {"AWS_ACCESS_KEY_ID": "recorded", "AWS_SECRET_ACCESS_KEY": "recorded"}
SERVER_PATHS = [
    *(f"/v1/praetor/{it}" for it in ("backup-plan", "cluster-version", "external-checks", "journal/prefixes")),
    "/v1/praetor/journal?limit=1000",
    "/v1/praetor/journal?name=config/color",
    "/v1/connect/ca/roots",
    "/v1/kv/?recurse",
    "/v1/config/mesh/mesh",
    "/v1/catalog/service/external",
    "/v1/session/list",
    "/v1/acl/roles",
]
CLIENT_PATHS = ["/v1/agent/services", "/v1/agent/checks", "/v1/agent/service/web-sidecar-proxy"]


def run(machine, *command, input=b""):
    result = machine.run_cli(*command, input=input)
    assert result.returncode == 0, f"{command}: {result.err}"
    return result.out


def join(machine, token):
    result = machine.set_up("join", "-", input=token)
    assert result.returncode == 0, result.err
    return machine.start()


def list_metadata_keys(server):
    """Returns the keys of the system metadata in a new snapshot."""
    path = f"{make_directory()}/state.snap"
    run(server, "snapshot", "save", path)
    return sorted(set(re.findall(r'"Key": ?"(praetor-[^"]+)"', run(server, "snapshot", "decode", path))))


def rotate_secrets(server, since):
    """Revokes older tokens, replaces the servers' CA, and returns the new recovery key."""
    run(server, "acl", "token", "revoke-older", since, "-apply")
    step, directory = ("machine", "ca"), f"{make_directory()}/next"
    output = run(server, *step, "new", "-config-dir", server.config_dir, directory)
    for name, file in ("trust", "ca.pem"), ("use", "ca-key.pem"), ("finish", "ca.pem"):
        command = (*step, name, "-config-dir", server.config_dir, f"{directory}/{file}")
        if "Restart the agent" in server.run_cli(*command).err:
            server.stop()
            server.start()
        run(server, *command)
    return re.search(r"praetor-recovery1\S+", output)[0]


def store_team(server):
    """Stores a team with a lock, and a running lock delay. Returns the secret of a member."""
    run(server, "team", "create", "shop")
    member = server.manage("PUT", "/v1/acl/token", {"Roles": [{"Name": "team-shop-member"}]})["SecretID"]
    headers = {"X-Consul-Token": member}
    for key in "shop/lock", "shop/delayed":
        request = {"Node": "outside", "NodeChecks": [], "LockDelay": "60s"}
        session = server.put("/v1/session/create", request, headers=headers).require_ok().json["ID"]
        assert server.put(f"/v1/kv/{key}?acquire={session}", headers=headers).json, "the member gets the lock"
    server.manage("PUT", f"/v1/session/destroy/{session}")
    return member


def store_settings(server, backups, recovery_key):
    """Stores each setting of the cluster, and the records that the leader derives from the settings."""
    run(server, "settings", "journal", "-keep", "config/")
    run(server, "kv", "put", "config/color", "red")
    run(server, "kv", "put", "config/color", "blue")

    serve_http(lambda _: (200, "up"), (server.address, 8080))
    run(server, "settings", "external-checks", "-allow", f"{server.address}/32")
    definition = {"HTTP": f"http://{server.address}:8080", "Interval": "1s", "DeregisterCriticalServiceAfter": CENTURY}
    registration = {
        "Node": "outside",
        "Address": "192.0.2.1",
        "NodeMeta": {"external-node": "true"},
        "Service": {"Service": "external"},
        "Check": {"CheckID": "up", "Name": "up", "ServiceID": "external", "Definition": definition},
    }
    server.manage("PUT", "/v1/catalog/register", registration)
    wait_until(lambda: server.manage("GET", "/v1/health/service/external?passing"), "the leader probes the service")

    # The first change stream stores its epoch.
    connection = http.client.HTTPConnection(server.address, server.http_port, timeout=WAIT_SECONDS)
    connection.request("GET", "/v1/praetor/watch?prefix=", headers=server.management_headers)
    assert connection.getresponse().status == 200, "the server opens the change stream"
    connection.close()

    endpoint = f"-aws-s3-endpoint=http://{server.address}:8081"
    run(server, "settings", "backups", "-unencrypted", endpoint, "-aws-s3-force-path-style", "s3://missing/dc1")
    run(server, "settings", "backups", backups)
    wait_until(lambda: any("last-backup" in it for it in list_metadata_keys(server)), "the leader takes a backup")
    run(server, "settings", "backup-encryption", "on", input=recovery_key)
    wait_until(lambda: glob.glob(f"{backups}/*.snap.age.identity"), "the leader takes an encrypted backup")
    server.manage("PUT", "/v1/praetor/backup-plan/pause")
    run(server, "operator", "cluster-version", "-hold=2")


def store_local_state(client):
    """Stores each kind of file that an agent keeps for its services, checks and tokens."""
    client.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "web", "Protocol": "http"})
    sidecar = {"Checks": [{"CheckID": "proxy", "Name": "proxy", "TTL": CENTURY}]}
    check = {"CheckID": "alive", "TTL": CENTURY}
    for name in "web", "idle", "drained":
        service = {
            "Name": name,
            "Port": 80,
            **({"Check": check, "Connect": {"SidecarService": sidecar}} if name == "web" else {}),
        }
        client.manage("PUT", "/v1/agent/service/register", service)
    client.manage("PUT", "/v1/agent/check/register", {"Name": "disk", "TTL": CENTURY})
    client.manage("PUT", "/v1/agent/check/register", {"Name": "alias", "ServiceID": "idle", "AliasService": "web"})
    client.manage("PUT", "/v1/agent/check/pass/alive?note=recorded")
    client.manage("PUT", "/v1/agent/check/warn/disk?note=nearly+full")
    client.manage("PUT", "/v1/agent/service/maintenance/idle?enable=true&reason=recorded")
    run(client, "drain", "-service=drained", "-except=drained", "-wait=6s")
    token = client.create_token('key_prefix "config/" { policy = "read" }')["SecretID"]
    client.manage("PUT", "/v1/agent/token/default", {"Token": token})
    wait_until(lambda: client.resolve("web.service.consul"), "DNS finds the service")
    for name in "raft-cluster", "known-servers", "cluster-dns-token", "services/configs", "acl-tokens.json":
        wait_until(Path(client.data_dir, name).exists, f"the client agent saves {name}")


def anonymize(member):
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


def record(target):
    server = Machine(0, "s1", SERVER_SETTINGS, env=SERVER_VARIABLES)
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 1))
    server.init()
    recovery_key = rotate_secrets(server, since)
    join_token = run(server, "machine", "invite", "-config-dir", server.config_dir)
    client = join(Machine(1, "c1", {**CLIENT_SETTINGS, "acl": {"enable_token_persistence": True}}), join_token)
    stolen = join(Machine(2, "stolen", CLIENT_SETTINGS), join_token)
    revoked = re.search(r'agent += "([^"]+)"', Path(stolen.config_dir, "praetor-secrets.hcl").read_text())[1]
    assert str(uuid.UUID(revoked)) == revoked, "the file has the agent token"
    store_local_state(client)

    # The backup is older than the revocation.
    backups = make_directory()
    store_settings(server, backups, recovery_key)
    stolen.stop()
    run(server, "machine", "revoke", "-force", "stolen")

    description = {
        "team_token": store_team(server),
        "management_token": server.management_token,
        "recovery_key": recovery_key,
        "revoked_token": revoked,
        "metadata_keys": list_metadata_keys(server),
        "raft_cluster_id": Path(server.data_dir, "raft/cluster-id").read_text().strip(),
        "directories": {it.node: {"config": it.config_dir, "data": it.data_dir} for it in (server, client)},
        "responses": {
            it.node: {path: it.manage("GET", path) for path in paths}
            for it, paths in ((server, SERVER_PATHS), (client, CLIENT_PATHS))
        },
    }
    client.stop()
    server.stop()
    target.parent.mkdir(exist_ok=True)
    with tarfile.open(target.with_suffix(".tar.gz"), "w:gz") as archive:
        for machine in server, client:
            archive.add(machine.config_dir, f"{machine.node}/config", filter=anonymize)
            archive.add(machine.data_dir, f"{machine.node}/data", filter=anonymize)
        for path in glob.glob(f"{backups}/consul-*"):
            archive.add(path, f"backups/{Path(path).name}", filter=anonymize)
    target.write_text(json.dumps(description, indent=1) + "\n")


def main():
    os.environ["PRAETOR_BINARY"] = os.path.abspath(sys.argv[1]) if len(sys.argv) == 2 else sys.exit(__doc__)
    with enter_sandbox():
        revision = json.loads(run(Machine(0, "s1"), "version", "-format=json"))["Revision"]
        target = Path(__file__).resolve().parent / revision.removeprefix("praetor-") / "machines.json"
        if target.exists():
            sys.exit(f"{target} already exists. Never replace the data of a version that has been released.")
        record(target)
    print(f"Recorded {target}")


main()
