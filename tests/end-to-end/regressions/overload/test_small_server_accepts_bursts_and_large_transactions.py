"""Consul's limits have rejected these legitimate requests. A server in a container of 200 MiB must accept them."""

import base64
import http.client
from concurrent.futures import ThreadPoolExecutor

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import WAIT_SECONDS


def test_small_server_accepts_bursts_and_large_transactions():
    # The long queue timeout keeps a busy test host from causing rejections.
    agent = Agent(
        env={"DOTNET_GCHeapHardLimit": f"{150 << 20:x}"},
        config={"limits": {"txn_max_req_len": 1 << 20, "queue_timeout": "60s"}},
    )

    def run_transaction(count, size):
        value = base64.b64encode(b"x" * size).decode()
        return agent.put("/v1/txn", [{"KV": {"Verb": "set", "Key": f"txn/{n}", "Value": value}} for n in range(count)])

    # https://github.com/hashicorp/consul/issues/7278: a transaction with 80 small KV entries got status 413.
    response = run_transaction(80, 500)
    assert response.status == 200, "a transaction can have 80 operations"

    # https://github.com/hashicorp/consul/issues/19021: Base64 made the largest KV value too large for a transaction.
    response = run_transaction(1, 512 << 10)
    assert response.status == 200, "a raised limits.txn_max_req_len admits the largest KV value"

    # https://github.com/hashicorp/consul/issues/6767: the limit of one KV value applied to the whole transaction.
    response = run_transaction(60, 9 << 10)
    assert response.status == 200, "the values of a transaction together may exceed limits.kv_max_value_size"

    # https://github.com/hashicorp/consul/issues/7284: Vault sealed itself when its 128 parallel requests exceeded a limit.
    with ThreadPoolExecutor(128) as pool:
        statuses = set(pool.map(lambda _: run_transaction(1, 50_000).status, range(128)))
    assert statuses == {200}, "128 parallel transactions succeed"

    # https://github.com/hashicorp/consul/issues/7259: `consul members` failed after consul-template had requested 150 KV entries.
    index = agent.get("/v1/kv/txn/0").index
    watchers = [
        http.client.HTTPConnection(agent.address, 8500, timeout=WAIT_SECONDS, source_address=(get_address(1), 0))
        for _ in range(151)
    ]
    other = watchers.pop()
    for watcher in watchers:
        watcher.request("GET", f"/v1/kv/txn/0?raw&index={index}")
    other.request("GET", "/v1/agent/members")
    assert other.getresponse().status == 200, "a client with 150 blocking queries can list the members"
    agent.put("/v1/kv/txn/0", "changed")
    bodies = {watcher.getresponse().read() for watcher in watchers}
    assert bodies == {b"changed"}, "every blocking query receives the change"
