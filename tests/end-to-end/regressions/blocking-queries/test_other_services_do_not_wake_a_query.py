"""Watching one service: changes of other services made the query return, and a client that paused between queries
never blocked at all.

Expected: neither a change of another service on another node nor a pause wakes it; a service that is gone blocks
too, through changes of others, and responds as soon as it is registered again.

https://github.com/hashicorp/consul/issues/3890
https://github.com/hashicorp/consul/issues/2216
https://github.com/hashicorp/consul/pull/4810
"""

import threading
import time


def test_other_services_do_not_wake_a_query(agent):
    def register(node, service, port):
        agent.put(
            "/v1/catalog/register", {"Node": node, "Address": "10.0.0.1", "Service": {"Service": service, "Port": port}}
        )

    register("m1", "mine", 1)
    register("m2", "other", 1)
    register("m9", "gone", 1)
    agent.put("/v1/catalog/deregister", {"Node": "m9"})
    indexes = {
        p: agent.get(p).index
        for p in ("/v1/health/service/mine", "/v1/catalog/service/mine", "/v1/health/service/gone")
    }
    register("m2", "other", 2)
    register("m3", "another", 2)
    for path, index in indexes.items():
        begin = time.monotonic()
        response = agent.get(f"{path}?index={index}&wait=1s")
        assert time.monotonic() - begin > 0.9, (
            f"{path + ' still blocks after changes of others'}: {index}, {response.index}"
        )
    threading.Timer(0.3, lambda: register("m2", "other", 3)).start()
    threading.Timer(1.3, lambda: register("m9", "gone", 3)).start()
    response = agent.get(f"/v1/health/service/gone?index={indexes['/v1/health/service/gone']}&wait=10m")
    assert len(response.json) == 1, "the query for a missing service returns only when the service is registered"
