"""https://github.com/hashicorp/consul/pull/18060 , https://github.com/hashicorp/consul-k8s/issues/1576 , https://github.com/hashicorp/consul/issues/4212 ,
https://github.com/hashicorp/consul/pull/12426 , https://github.com/hashicorp/consul/issues/3664 , https://github.com/hashicorp/consul/issues/4452 ,
https://github.com/etcd-io/etcd/issues/14303
After a disaster a backup goes into new agents that have the old names, new node IDs and other tokens. Expected: the backup's tokens replace the new ones
at once, the agents take their nodes over, the catalog shows what runs now, and a waiting client learns of the restore.
"""

# full: it starts two clusters.
from acl import *
from cluster import *
import hashlib
import io
import stat
import tarfile


def cluster(first, service):
    """The server n0 and the client agent app, which registers the service. Only the server's address depends on first."""
    head = AclAgent(which=first, node="n0", config=acl_config())
    app = AclAgent(
        "-retry-join",
        head.host,
        which=1,
        node="app",
        role=(),
        config={**acl_config(), "service": {"name": service, "token": "root"}},
    )
    until(lambda: service in head.manage("GET", "/v1/catalog/services"))
    return head, app


def with_long_meta(path):
    """The archive with a meta.json above one block of tar, as a group of several servers writes it."""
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
head, app = cluster(0, "old")
lost = head.token(READER)
head.manage("PUT", "/v1/kv/k", "old")
file = os.path.join(temp(), "backup")
os.umask(0o022)
check(
    app.root_cli("snapshot", "save", file).returncode == 0 and stat.S_IMODE(os.stat(file).st_mode) == 0o600,
    "3664: only its owner reads a backup",
)
secrets = [os.path.join(folder, name) for folder, _, names in os.walk(f"{head.data}/raft") for name in names]
check(
    not os.stat(f"{head.data}/raft").st_mode & 0o077 or not any(os.stat(it).st_mode & 0o077 for it in secrets),
    "3664: and the server's own files",
    secrets,
)
app.stop(signal.SIGKILL), head.stop(signal.SIGKILL)

head, app = cluster(2, "new")
fresh = head.token(READER)
for _ in range(50):
    head.manage("PUT", "/v1/kv/k", "new")
check(
    app.get("/v1/kv/k", headers=header(fresh)).status == 200
    and app.get("/v1/kv/k", headers=header(lost)).status == 403,
    "the new cluster has its own tokens",
)
index = app.get("/v1/kv/k", headers=ROOT).index
waiting = background(lambda: app.get(f"/v1/kv/k?raw&index={index}", headers=ROOT))
check(app.cli("snapshot", "restore", file).returncode == 1, "12426: a restore needs a token of the new cluster")
got = app.root_cli("snapshot", "restore", with_long_meta(file))
check(got.returncode == 0, "4452: the checksum covers all of a long meta.json", got.err)
check(
    app.get("/v1/kv/k", headers=header(lost)).status == 200
    and app.get("/v1/kv/k", headers=header(fresh)).status == 403,
    "12426: the backup's tokens apply at once",
)
check(
    getattr(waiting(), "text", None) == "old",
    "14303: a client that waits with a higher index gets the restored value",
    waiting(),
)


def nodes():
    return {it["Node"]: (it["ID"], it["Address"]) for it in head.manage("GET", "/v1/catalog/nodes")}


def own(agent):
    return nodes().get(agent.node) == (open(f"{agent.data}/node-id").read().strip(), agent.host)


check(until(lambda: own(app)), "18060: an agent at the old address takes its node over", (nodes(), app.output()[-600:]))
check(until(lambda: own(head)), "1576: and so does the server at a new address", (nodes(), head.output()[-600:]))
# The comparison after the restore may have failed before the agent had its node. A new token makes it compare again now.
app.manage("PUT", "/v1/agent/token/default", {"Token": lost["SecretID"]})
check(
    until(lambda: set(head.manage("GET", "/v1/catalog/services")) == {"consul", "new"}),
    "4212: the catalog has the services that the agents have now",
    head.manage("GET", "/v1/catalog/services"),
)
done()
