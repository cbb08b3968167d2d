"""A token may read `VAULT` but not `vault`, and waits for the entry and the chain of `VAULT`. Then the entry
`vault` is written.

Expected: each wait ends with 403, as a new request would.
"""

from concurrent.futures import ThreadPoolExecutor

from harness.acl import build_token_header
from harness.waiting import wait_until


def test_blocking_query_does_not_leak_a_name_in_another_case(acl_agent):
    token = build_token_header(
        acl_agent.create_token('service "VAULT" { policy = "read" } service "vault" { policy = "deny" }')
    )
    paths = ["/v1/config/service-defaults/VAULT", "/v1/discovery-chain/VAULT"]
    with ThreadPoolExecutor() as pool:
        waits = [pool.submit(acl_agent.get, f"{path}?index=999999&wait=20s", headers=token) for path in paths]

        def count_waiting():
            return [
                it["Value"]
                for it in acl_agent.manage("GET", "/v1/agent/metrics")["Gauges"]
                if it["Name"].endswith("rpc.queries_blocking")
            ]

        wait_until(lambda: sum(count_waiting()) >= 2, "both queries block", show=count_waiting)
        acl_agent.manage("PUT", "/v1/config", {"Kind": "service-defaults", "Name": "vault", "Meta": {"k": "hidden"}})
        for path, wait in zip(paths, waits):
            assert wait.result().status == 403, f"{path} is denied"
