"""A server came back with a fresh state: its indexes are smaller than those its clients hold.

Expected: a query with an index from the future ends when its wait does, with the true, smaller index and the data,
so that the client can begin again; `wait` is honoured in every form of Go's durations.

https://github.com/hashicorp/consul/issues/2621
https://github.com/hashicorp/consul/pull/5358
"""

import time


def test_after_the_state_was_reset(agent):
    agent.put("/v1/kv/k", "v")
    current = agent.get("/v1/kv/k").index
    for wait, low in (("1s", 1), ("1000ms", 1), ("0.5s", 0.5), ("0m1s", 1), ("1.5s", 1.5)):
        begin = time.monotonic()
        response = agent.get(f"/v1/kv/k?index=99999999&wait={wait}")
        took = time.monotonic() - begin
        assert response.status == 200 and response.index == current and took > 0.9 * low, (
            f"with wait={wait}, the query returns the current index after its wait (it took {took:.2f} s)"
        )
    assert agent.get("/v1/kv/k?index=5&wait=5").status == 400, "a wait without a unit is rejected"
    assert agent.get("/v1/kv/k?index=-1").status == 400, "a negative index is rejected"
