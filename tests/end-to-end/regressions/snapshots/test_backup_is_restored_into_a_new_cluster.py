"""After a disaster a backup goes into new agents that have the old names, new node IDs and other tokens.

Expected: the backup's tokens replace the new ones at once, the agents take their nodes over, the catalog shows what
runs now, and a waiting client learns of the restore.

https://github.com/hashicorp/consul/pull/18060
https://github.com/hashicorp/consul-k8s/issues/1576
https://github.com/hashicorp/consul/issues/4212
https://github.com/hashicorp/consul/pull/12426
https://github.com/hashicorp/consul/issues/3664
https://github.com/hashicorp/consul/issues/4452
https://github.com/etcd-io/etcd/issues/14303
"""

import hashlib
import io
import os
import stat
import tarfile

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config, build_token_header
from harness.files import make_directory
from harness.waiting import run_in_background, wait_until


def start_agents(first, service):
    """The server n0 and the client agent app, which registers the service. Only the server's address depends on first."""
    server = AclAgent(host=first, node="n0", config=build_acl_config())
    app = AclAgent(
        "-retry-join",
        server.address,
        host=1,
        node="app",
        role=(),
        config={**build_acl_config(), "service": {"name": service, "token": "root"}},
    )
    wait_until(
        lambda: service in server.manage("GET", "/v1/catalog/services"), f"the service {service} reaches the catalog"
    )
    return server, app


def lengthen_meta(path):
    """The archive with a meta.json above one block of tar, as a cluster of several servers writes it."""
    with tarfile.open(path) as archive:
        parts = {name: archive.extractfile(name).read() for name in ("meta.json", "state.bin")}
    parts["meta.json"] = parts["meta.json"].rstrip().ljust(512) + b"\n"
    parts["SHA256SUMS"] = "".join(
        f"{hashlib.sha256(part).hexdigest()}  {name}\n" for name, part in parts.items()
    ).encode()
    with tarfile.open(path + "2", "w:gz") as archive:
        for name, part in parts.items():
            member = tarfile.TarInfo(name)
            member.size = len(part)
            archive.addfile(member, io.BytesIO(part))
    return path + "2"


READER = 'key_prefix "" { policy = "read" }'


@pytest.mark.full(reason="it starts two clusters")
def test_backup_is_restored_into_a_new_cluster():
    server, app = start_agents(0, "old")
    lost = server.create_token(READER)
    server.manage("PUT", "/v1/kv/k", "old")
    file = os.path.join(make_directory(), "backup")
    os.umask(0o022)
    assert (
        app.run_root_cli("snapshot", "save", file).returncode == 0 and stat.S_IMODE(os.stat(file).st_mode) == 0o600
    ), "#3664: only its owner reads a backup"
    secrets = [
        os.path.join(directory, name) for directory, _, names in os.walk(f"{server.data_dir}/raft") for name in names
    ]
    assert not os.stat(f"{server.data_dir}/raft").st_mode & 0o077 or not any(
        os.stat(it).st_mode & 0o077 for it in secrets
    ), f"#3664: only their owner reads the server's Raft files: {secrets}"
    app.kill()
    server.kill()

    server, app = start_agents(2, "new")
    fresh = server.create_token(READER)
    for _ in range(50):
        server.manage("PUT", "/v1/kv/k", "new")
    assert (
        app.get("/v1/kv/k", headers=build_token_header(fresh)).status == 200
        and app.get("/v1/kv/k", headers=build_token_header(lost)).status == 403
    ), "the new cluster has its own tokens"
    index = app.get("/v1/kv/k", headers=ROOT).index
    waiting = run_in_background(lambda: app.get(f"/v1/kv/k?raw&index={index}", headers=ROOT))
    assert app.run_cli("snapshot", "restore", file).returncode == 1, (
        "#12426: a restore needs a token of the new cluster"
    )
    got = app.run_root_cli("snapshot", "restore", lengthen_meta(file))
    assert got.returncode == 0, "#4452: the checksum covers all of a long meta.json"
    assert (
        app.get("/v1/kv/k", headers=build_token_header(lost)).status == 200
        and app.get("/v1/kv/k", headers=build_token_header(fresh)).status == 403
    ), "#12426: the backup's tokens apply at once"
    assert waiting.result().text == "old", "#14303: a client that waits with a higher index gets the restored value"

    def read_nodes():
        return {it["Node"]: (it["ID"], it["Address"]) for it in server.manage("GET", "/v1/catalog/nodes")}

    def owns_its_node(agent):
        return read_nodes().get(agent.node) == (open(f"{agent.data_dir}/node-id").read().strip(), agent.address)

    wait_until(lambda: owns_its_node(app), "#18060: an agent at the old address takes its node over")
    wait_until(lambda: owns_its_node(server), "#1576: a server at a new address takes its node over")
    # The anti-entropy sync after the restore may have failed before the agent had its node. A new token starts another sync.
    app.manage("PUT", "/v1/agent/token/default", {"Token": lost["SecretID"]})
    wait_until(
        lambda: set(server.manage("GET", "/v1/catalog/services")) == {"consul", "new"},
        "#4212: the catalog has the services that the agents have now",
        show=lambda: server.manage("GET", "/v1/catalog/services"),
    )
