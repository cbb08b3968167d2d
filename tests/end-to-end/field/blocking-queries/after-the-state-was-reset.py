"""https://github.com/hashicorp/consul/issues/2621 , https://github.com/hashicorp/consul/pull/5358
A server came back with a fresh state: its indexes are smaller than those its clients hold. Expected: a query with an index from the future
ends when its wait does, with the true, smaller index and the data, so that the client can begin again; `wait` is honoured in every form of
Go's durations.
"""

from field import *

a = Agent()
a.put("/v1/kv/k", "v")
true = a.get("/v1/kv/k").index
for wait, low in (("1s", 1), ("1000ms", 1), ("0.5s", 0.5), ("0m1s", 1), ("1.5s", 1.5)):
    begin = time.monotonic()
    answer = a.get(f"/v1/kv/k?index=99999999&wait={wait}")
    took = time.monotonic() - begin
    check(
        answer.status == 200 and answer.index == true and took > 0.9 * low,
        f"wait={wait}: {took:.2f} s, index {answer.index}",
        answer,
    )
check(
    a.get("/v1/kv/k?index=5&wait=5").status == 400, "a wait without a unit is refused", a.get("/v1/kv/k?index=5&wait=5")
)
check(a.get("/v1/kv/k?index=-1").status == 400, "a negative index is refused", a.get("/v1/kv/k?index=-1"))
done()
