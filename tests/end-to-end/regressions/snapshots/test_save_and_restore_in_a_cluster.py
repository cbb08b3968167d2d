"""Reports about saving and restoring snapshots. The numbers refer to https://github.com/hashicorp/consul/issues/."""

import os

import pytest

from harness.clusters import start_client, start_cluster
from harness.files import make_directory, write_file
from harness.waiting import run_in_background, wait_until


@pytest.mark.full(reason="it waits for elections, or for gossip to detect failures")
def test_save_and_restore_in_a_cluster():
    servers = start_cluster(env={"TMPDIR": "/nonexistent"})
    agent = start_client(3)
    agent.put("/v1/agent/service/register", {"Name": "web", "ID": "old"})
    for n in range(40):
        agent.put(f"/v1/kv/big/{n}", os.urandom(200_000))
    agent.put("/v1/kv/k", "before")
    file = os.path.join(make_directory(), "a.snap")
    got = [
        it.result()
        for it in [run_in_background(lambda n=n: agent.run_cli("snapshot", "save", f"{file}{n}")) for n in range(4)]
    ]
    assert all(it.returncode == 0 for it in got), (
        f"#6893, #3997, #12078: four concurrent saves through a client agent work without TMPDIR: {[it.err for it in got]}"
    )
    assert agent.run_cli("snapshot", "save", file).returncode == 0, "a further save succeeds"
    agent.put("/v1/kv/k", "after")
    agent.put("/v1/agent/service/register", {"Name": "web", "ID": "new"})
    agent.put("/v1/catalog/register", {"Node": "ext", "Address": "10.0.0.1", "Service": {"Service": "db"}})
    cut_off = open(file, "rb").read()[:-200_000]
    got = agent.put("/v1/snapshot", cut_off)
    assert got.status == 500 and agent.get("/v1/kv/k?raw").text == "after", "#2675: a failed restore keeps the state"
    got = agent.run_cli("snapshot", "restore", file)
    assert got.returncode == 0, "the restore succeeds"
    wait_until(
        lambda: all(it.get("/v1/kv/k?raw&stale").text == "before" for it in servers),
        "all servers have the restored value",
    )
    agent.put("/v1/kv/k", "later")
    wait_until(lambda: servers[0].get("/v1/kv/k?raw&stale").text == "later", "a write after the restore is applied")

    def collect_responses():
        return {(it.get(path).index, it.get(path).text) for it in servers}

    for path in (
        "/v1/health/service/web?stale",
        "/v1/catalog/services?stale",
        "/v1/health/service/db?stale",
        "/v1/kv/?keys&stale",
    ):
        wait_until(
            lambda: len(collect_responses()) == 1,
            f"#7939: all servers have one index for {path}",
            show=collect_responses,
        )
    for it in servers[1:]:
        it.kill()
    last = servers[0]
    wait_until(lambda: last.try_get("/v1/status/leader") == "", "the last server has no leader")
    got = last.run_cli("snapshot", "save", "-stale", file)
    assert got.returncode == 0, "#2583: -stale saves without a leader"
    last.kill()
    write_file(
        f"{last.data_dir}/raft/peers.json",
        [{"id": open(f"{last.data_dir}/node-id").read().strip(), "address": last.address + ":8300"}],
    )
    last.start()
    got = last.run_cli("snapshot", "save", file)
    assert got.returncode == 0 and last.get("/v1/kv/k?raw").text == "later", (
        "#6669: a save works after a recovery by peers.json"
    )
    left = [name for _, directories, files in os.walk(last.data_dir) for name in directories + files if "tmp" in name]
    assert not left, "#3913: no temporary files stay"
    wait_until(lambda: agent.put("/v1/kv/k", "v").status == 200, "the client agent goes on")
