"""A second host starts with the name of a living one, or with its node ID; a host's name changes from capitals to
small letters.

Expected: the first keeps its services, checks and locks, also when the second leaves; other agents can still join;
the renamed host keeps its node.

https://github.com/hashicorp/consul/issues/3122
https://github.com/hashicorp/consul/issues/3070
https://github.com/hashicorp/consul/issues/13037
https://github.com/hashicorp/consul/issues/8720
https://github.com/hashicorp/consul/issues/3209
"""

import shutil
import signal

import pytest

from harness.clusters import read_members, start_client, start_server
from harness.files import make_directory
from harness.waiting import wait_until


@pytest.mark.full(reason="it starts eight agents, and simulations show most of it")
def test_duplicate_node_changes_nothing():
    server = start_server(0, expect=1, wait=True)
    first = start_client(
        1, node="APP", config={"service": {"name": "web"}, "check": {"name": "disk", "ttl": "1h", "status": "passing"}}
    )
    wait_until(
        lambda: len(server.try_get("/v1/health/node/APP")) == 2 and server.try_get("/v1/catalog/service/web"),
        "the first agent's service and check reach the catalog",
    )
    session = first.put("/v1/session/create", {"Checks": ["serfHealth", "disk"]}).json["ID"]
    first.put(f"/v1/kv/lock?acquire={session}", "v")

    def read_state():
        """A service that was deleted and registered again has another index."""
        return (
            [(it["Address"], it["CreateIndex"]) for it in server.try_get("/v1/catalog/service/web")],
            server.try_get("/v1/kv/lock")[0].get("Session"),
        )

    before = read_state()
    twin = start_client(2, node="APP", wait=False)
    wait_until(lambda: "is reserved by node" in twin.read_log(), "#3122: the second host of a name is rejected")
    twin.stop(signal.SIGINT)
    assert read_state() == before and read_members(server)["APP"] == 1, (
        f"#3122: neither its start nor its leave changes the first: {read_members(server)}"
    )

    data = make_directory()
    shutil.copy(f"{first.data_dir}/node-id", data)
    whole = start_client(7, node="APP", data_dir=data, wait=False)
    wait_until(lambda: "in use by a running agent" in whole.read_log(), "a copy with both the name and the ID waits")
    whole.stop(signal.SIGINT)
    copy = start_client(3, data_dir=data, wait=False)
    wait_until(
        lambda: "conflicting node ID" in copy.read_log() and "conflicting node ID" in server.read_log(),
        "#8720: both logs say why a copy is rejected",
    )
    start_client(4)
    assert read_state() == before and "n3" not in read_members(server), (
        f"#13037: the original keeps its node, and another agent joins: {read_members(server)}"
    )
    copy.kill()

    first.stop(signal.SIGINT)
    wait_until(lambda: not server.try_get("/v1/catalog/service/web"), "the service leaves the catalog with its agent")
    first.node = "app"
    first.start()
    wait_until(lambda: server.try_get("/v1/catalog/service/web"), "the renamed agent's service reaches the catalog")
    before = read_state()
    start_client(5)  # A change of the members makes the leader compare them all.
    start_client(6)
    assert read_state() == before and before[0], "#3209: the member that has left does not take the renamed one's node"
