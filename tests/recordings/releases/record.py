#!/usr/bin/env python3
"""record.py EXECUTABLE: stores a data directory and a snapshot of that Praetor version in a new directory beside this script. See README.md."""

import json
import pathlib
import socket
import subprocess
import sys
import tarfile
import tempfile
import time
import urllib.error
import urllib.request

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


def send(method, path, body=None):
    data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
    request = urllib.request.Request(
        f"http://127.0.0.1:{ports['http']}{path}", data, {"X-Consul-Token": MANAGEMENT}, method=method
    )
    return urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60)


def call(method, path, body=None):
    return send(method, path, body).read()


def put(path, body=None):
    return json.loads(call("PUT", path, body) or "null")


def read(paths):
    return {path: json.loads(call("GET", path)) for path in paths}


def wait_for_ca():
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        try:
            if json.loads(call("GET", "/v1/connect/ca/roots"))["Roots"] and call("GET", "/v1/acl/token/self"):
                return
        except OSError:
            pass  # The server is still starting.
        time.sleep(0.1)
    sys.exit("The server has not created its CA within 60 seconds.")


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
    query = json.loads(call("POST", "/v1/query", {"Name": name, "Service": {"Service": name}}))["ID"]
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
    server = subprocess.Popen([executable, "agent", "-config-file", config], stdout=subprocess.DEVNULL)
    try:
        wait_for_ca()
        put("/v1/praetor/external-checks", {"Networks": ["192.0.2.0/24"]})
        send("GET", "/v1/praetor/watch?prefix=").close()  # The first stream stores its epoch.
        paths = ["/v1/connect/ca/roots", "/v1/praetor/external-checks", *write_records("early")]
        snapshot = call("GET", "/v1/snapshot")  # The server also keeps this snapshot in its Raft directory.
        expected = {"snapshot": read(paths)}
        raft_snapshots = sorted(data.glob("raft/snapshots/*"))
        put("/v1/agent/service/register", {"Name": "local", "Ports": PORTS})
        expected["data"] = read([*paths, *write_records("late"), "/v1/agent/services"])
    except urllib.error.HTTPError as error:
        sys.exit(f"{error.url}: {error.code} {error.read().decode()}")
    finally:
        server.terminate()
        server.wait()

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
