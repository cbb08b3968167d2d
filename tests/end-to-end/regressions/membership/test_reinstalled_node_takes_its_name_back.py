"""A host or pod comes back under its name with a new node ID, at its old address or at another.

Expected: its services reach the catalog without an operator's help. A registration that is rejected names the
address of the name's holder.

https://github.com/hashicorp/consul/issues/4741
https://github.com/hashicorp/consul/issues/7445
https://github.com/hashicorp/consul/pull/6405
"""

import pytest

from harness.clusters import start_client, start_server
from harness.waiting import wait_until


def start(host, service):
    return start_client(host, node="app", config={"service": {"name": service}}, wait=False)


@pytest.mark.full(reason="it waits for gossip to detect a failure")
def test_reinstalled_node_takes_its_name_back():
    server = start_server(0, expect=1, wait=True)

    def serves(agent, service):
        found = server.try_get(f"/v1/health/service/{service}?passing")
        return (
            found
            and found[0]["Node"]["Address"] == agent.address
            and set(server.try_get("/v1/catalog/services")) == {"consul", service}
        )

    first = start(1, "one")
    wait_until(lambda: serves(first, "one"), "the first service passes")
    got = server.put(
        "/v1/catalog/register", {"Node": "app", "ID": "11111111-2222-3333-4444-555555555555", "Address": "10.0.0.1"}
    )
    assert got.status == 500 and first.address in got.text, "#6405: the rejection has the address of the name's holder"
    first.kill()
    second = start(1, "two")
    wait_until(lambda: serves(second, "two"), "#4741: a reinstalled node at the old address replaces its service")
    second.kill()
    third = start(2, "three")
    wait_until(
        lambda: server.try_get("/v1/catalog/service/three"),
        "#7445: a reinstalled node at another address registers its service after the old member has failed",
    )
    # As in Consul, gossip keeps a failed member's name for 30 s, and learns the new address at the next exchange of states.
    wait_until(lambda: serves(third, "three"), "#7445: the reinstalled node becomes healthy")
