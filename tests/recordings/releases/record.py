#!/usr/bin/env python3
"""record.py EXECUTABLE: stores a data directory and a snapshot of that Praetor version in a new directory beside this script. See README.md."""

import http.client
import json
import pathlib
import socket
import subprocess
import sys
import tarfile
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness.agents import AgentProcess
from harness.waiting import WAIT_SECONDS

# StoredReleaseTests knows this secret too.
MANAGEMENT = "00000000-0000-4000-8000-000000000001"
CENTURY = "876000h"
PORTS = [{"Name": "http", "Port": 8080, "Default": True}, {"Name": "metrics", "Port": 9090}]


def free_ports(*names):
    sockets = {name: socket.create_server(("127.0.0.1", 0)) for name in names}
    ports = {name: it.getsockname()[1] for name, it in sockets.items()}
    for it in sockets.values():
        it.close()
    return ports


class Server(AgentProcess):
    management_headers = {"X-Consul-Token": MANAGEMENT}

    def is_ready(self):
        """Whether the server has created its CA and its management token."""
        roots = self.try_get("/v1/connect/ca/roots", headers=self.management_headers)
        return roots and roots["Roots"] and self.try_get("/v1/acl/token/self", headers=self.management_headers)


def put(path, body=None):
    return server.manage("PUT", path, body)


def read(paths):
    return {path: server.manage("GET", path) for path in paths}


def open_stream():
    """Reads only the headers, because the change stream has no end."""
    connection = http.client.HTTPConnection(server.address, server.http_port, timeout=WAIT_SECONDS)
    connection.request("GET", "/v1/praetor/watch?prefix=", headers=server.management_headers)
    assert connection.getresponse().status == 200, "the server opens the change stream"
    connection.close()


def write_records(name):
    """Writes one record of each kind, and returns the paths that read them. No record expires soon or refers to the server's own node."""
    put(
        "/v1/catalog/register",
        {
            "Node": name,
            "Address": "192.0.2.1",
            "Service": {"Service": name, "Tags": ["v1"], "Meta": {"team": "shop"}, "Ports": PORTS},
            "Checks": [
                {"CheckID": "up", "ServiceID": name, "Status": "passing"},
                {"CheckID": "alive", "Type": "session", "Definition": {"SessionName": name}},
            ],
        },
    )
    session = put("/v1/session/create", {"Node": name, "Name": name, "NodeChecks": ["alive"]})["ID"]
    put(f"/v1/kv/{name}/value?flags=7", b"\x00binary\xff")
    put(f"/v1/kv/{name}/expiring?ttl={CENTURY}", b"temporary")
    put(f"/v1/kv/{name}/lock?acquire={session}", b"held")
    policy = put("/v1/acl/policy", {"Name": name, "Rules": f'key_prefix "{name}/" {{ policy = "read" }}'})["ID"]
    role = put("/v1/acl/role", {"Name": name, "Policies": [{"ID": policy}]})["ID"]
    token = put("/v1/acl/token", {"Roles": [{"ID": role}]})["AccessorID"]
    query = server.manage("POST", "/v1/query", {"Name": name, "Service": {"Service": name}})["ID"]
    entries = {
        "service-defaults": {"Protocol": "http"},
        "service-resolver": {"RequestTimeout": "-1s"},
        "service-router": {"Routes": [{"Match": {"HTTP": {"PathPrefix": "/admin", "CaseInsensitive": True}}}]},
        "service-intentions": {"Sources": [{"Name": "web", "Action": "allow"}]},
    }
    for kind, fields in entries.items():
        put("/v1/config", {"Kind": kind, "Name": name, **fields})
    return [
        f"/v1/health/service/{name}",
        f"/v1/session/info/{session}",
        f"/v1/kv/{name}/?recurse",
        f"/v1/acl/policy/{policy}",
        f"/v1/acl/role/{role}",
        f"/v1/acl/token/{token}",
        f"/v1/query/{query}",
        *(f"/v1/config/{kind}/{name}" for kind in entries),
    ]


def anonymous(member):
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


executable = sys.argv[1] if len(sys.argv) == 2 else sys.exit(__doc__)
version = json.loads(subprocess.check_output([executable, "version", "-format=json"]))["Revision"].removeprefix(
    "praetor-"
)
target = pathlib.Path(__file__).resolve().parent / version
if target.exists():
    sys.exit(f"{target} already exists. Never replace the data of a version that has been released.")

with tempfile.TemporaryDirectory() as scratch:
    data, config = pathlib.Path(scratch, "data"), pathlib.Path(scratch, "config.json")
    ports = free_ports("http", "server", "serf_lan", "serf_wan")
    config.write_text(
        json.dumps(
            {
                "server": True,
                "bootstrap_expect": 1,
                "node_name": "alpha",
                "bind_addr": "127.0.0.1",
                "data_dir": str(data),
                "log_level": "error",
                "ports": {**ports, "dns": -1, "grpc_tls": -1},
                "raft_logstore": {"wal": {"segment_size_mb": 1}},
                "connect": {"ca_config": {"root_cert_ttl": CENTURY}},
                "acl": {
                    "enabled": True,
                    "default_policy": "deny",
                    "tokens": {"initial_management": MANAGEMENT, "agent": MANAGEMENT},
                },
            }
        )
    )
    server = Server("alpha", ["-config-file", config], http_port=ports["http"], binary=executable, log=f"{scratch}/log")
    try:
        server.start()
        put("/v1/praetor/external-checks", {"Networks": ["192.0.2.0/24"]})
        open_stream()  # The first stream stores its epoch.
        paths = ["/v1/connect/ca/roots", "/v1/praetor/external-checks", *write_records("early")]
        # The server also keeps this snapshot in its Raft directory.
        snapshot = server.get("/v1/snapshot", headers=server.management_headers).require_ok().body
        expected = {"snapshot": read(paths)}
        raft_snapshots = sorted(data.glob("raft/snapshots/*"))
        put("/v1/agent/service/register", {"Name": "local", "Ports": PORTS})
        expected["data"] = read([*paths, *write_records("late"), "/v1/agent/services"])
    finally:
        server.stop()

    if not raft_snapshots or raft_snapshots != sorted(data.glob("raft/snapshots/*")):
        sys.exit(
            "The data directory must have a Raft snapshot with the early records, and the late records only in its log."
        )
    target.mkdir()
    with tarfile.open(target / "data.tar.gz", "w:gz") as archive:
        for path in sorted(data.iterdir()):
            archive.add(path, path.name, filter=anonymous)
    (target / "state.snap").write_bytes(snapshot)
    for name, responses in expected.items():
        lines = ",\n".join(f"{json.dumps(path)}: {json.dumps(response)}" for path, response in responses.items())
        (target / f"{name}-responses.json").write_text(f"{{\n{lines}\n}}\n")
print(f"Recorded {target}")
