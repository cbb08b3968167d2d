"""A cluster that used `init`, `join`, a command, a backup plan and all of the journal writes only log entries that
Consul 1.16 applies or skips, and only Consul's records into an archive.
"""

import glob
import io
import struct
import tarfile

from harness.acl import build_token_header
from harness.files import make_directory
from harness.machines import Machine
from harness.msgpack import unpack_all
from harness.waiting import wait_until

# The types that Consul 1.16 applies from its log, and those that it restores from a snapshot.
APPLIED = {*range(10), 11, 12, 13, *range(17, 29), 30, 31, *range(35, 44)}
RESTORED = {0, 2, 3, 5, 6, 7, 9, *range(12, 18), 19, 22, 23, 25, 27, *range(29, 34), 35, 38, 40, 42}
SAFE_TO_SKIP, CONFIG_ENTRY, JOURNAL = 128, 22, 63


def test_writes_only_entries_that_consul_accepts():
    def read_commands():
        """The extensions and data of each command; docs/internals/raft.md has the format."""
        for segment in glob.glob(f"{agent.data_dir}/raft/log/*"):
            raw = open(segment, "rb").read()
            at = raw.find(b"PREC")
            while raw[at : at + 4] == b"PREC":
                length, extensions = struct.unpack_from("<II", raw, at + 8)
                if raw[at + 40] == 0:
                    yield raw[at + 56 : at + 56 + extensions], raw[at + 56 + extensions : at + 56 + length]
                at += 56 + length

    agent, worker = Machine(0, "s1"), Machine(1, "worker")
    _, for_clients = agent.init()
    got = worker.set_up("join", for_clients)
    assert got.returncode == 0, "a client agent joins"
    worker.start()
    agent.manage("PUT", "/v1/praetor/agent-command", {"Action": "start-maintenance", "Node": worker.node})
    wait_until(
        lambda: "_node_maintenance" in str(agent.manage("GET", "/v1/health/node/worker")),
        "the client agent runs the command",
    )
    ada = agent.create_token('key_prefix "" { policy = "write" }')
    agent.manage("PUT", "/v1/praetor/journal/prefixes", {"Keep": ["app/"]})
    agent.manage("PUT", "/v1/praetor/backup-plan", {"Location": make_directory(), "Interval": "1h"})
    for key, value in (
        ("app/a", "former-value"),
        ("app/a", "2"),
        ("app/b", "purged-value"),
        ("app/b", "2"),
        ("other", "unnamed-value"),
    ):
        agent.put(f"/v1/kv/{key}", value, headers=build_token_header(ada))
    agent.manage("DELETE", "/v1/praetor/journal/kv/app/b")
    agent.manage("PUT", "/v1/catalog/register", {"Node": "box", "Address": "10.0.0.1", "Service": {"Service": "db"}})
    agent.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "db", "Protocol": "http"})
    wait_until(
        lambda: (
            agent.put(
                "/v1/connect/intentions/exact?source=web&destination=db",
                {"Action": "deny"},
                headers=agent.management_headers,
            ).status
            == 200
        ),
        "the server accepts an intention",
    )
    authored = {it["Kind"] for it in agent.manage("GET", "/v1/praetor/journal")["Events"] if "AccessorID" in it}
    assert authored >= {"token", "policy", "journal", "key", "node", "service", "config-entry", "intention"}, (
        "each kind of write has its author"
    )
    archive = agent.get("/v1/snapshot", headers=agent.management_headers).body
    agent.kill()

    log = list(read_commands())
    assert {data[0] for _, data in log if data[0] & ~SAFE_TO_SKIP not in APPLIED} == {JOURNAL | SAFE_TO_SKIP}, (
        "the one type of our own is safe to skip"
    )
    assert not any(extensions for extensions, _ in log), (
        "no entry has extensions, which Consul would take for a part of a command"
    )
    for _, data in log:
        if b"AuthorID" in data:
            [record] = unpack_all(data[1:])
            _, fields = unpack_all(record) if data[0] == CONFIG_ENTRY else (None, record)
            assert len(fields["AuthorID"]) == 36, (
                f"a command of type {data[0]} is one well-formed map, with one more field"
            )

    state = tarfile.open(fileobj=io.BytesIO(archive)).extractfile("state.bin").read()
    types = set(unpack_all(state)[1::2])
    assert {0, 2, 17, 22, 31} <= types <= RESTORED, "the archive has only Consul's types of records"
    assert b"former-value" not in state and b"AuthorID" not in state, "the archive has nothing of the past"
    saved = open(f"{agent.data_dir}/raft/journal.bin", "rb").read()
    assert b"former-value" in saved, "the server's own file has the past"
    assert not [
        it for it in ("purged-value", "unnamed-value", ada["SecretID"], "PRIVATE KEY") if it.encode() in saved
    ], "that file has no secrets"
