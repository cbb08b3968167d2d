"""`status` named a flapping service only by chance, and nothing named the client that caused the load.

https://github.com/hashicorp/consul/issues/9283
https://github.com/hashicorp/consul/issues/22121
"""

import json
import threading
import time

import pytest

from harness.acl import build_acl_config, build_token_header
from harness.clusters import start_client, start_server
from harness.waiting import run_in_background, wait_until


def test_flapping_check_is_a_note_for_its_readers(acl_agent):
    agent = acl_agent
    agent.manage("PUT", "/v1/agent/service/register", {"Name": "web", "Check": {"TTL": "1h", "Status": "passing"}})
    before = agent.run_root_cli("status").returncode
    for result in ["fail", "pass"] * 4:
        agent.manage("PUT", f"/v1/agent/check/{result}/service:web")

    result = agent.run_root_cli("status")

    assert "NOTE      The check service:web on n0 is flapping" in result.out and "success_before_passing" in result.out
    assert result.returncode == before
    other = build_token_header(agent.create_token('node_prefix "" { policy = "read" }'))
    assert "web" not in agent.get("/v1/praetor/findings", headers=other).require_ok().text


@pytest.mark.full(reason="three servers")
def test_zone_with_most_voters_is_a_note():
    zones = ["a", "a", "b"]
    servers = [start_server(n, config={"locality": {"region": "eu", "zone": it}}) for n, it in enumerate(zones)]

    def find():
        return [it for it in servers[0].try_get("/v1/praetor/findings") or [] if it["Kind"] == "zone-majority"]

    (finding,) = wait_until(find, "the zone is named")
    assert finding["Severity"] == "note" and "a of eu holds 2 of 3 voters" in finding["Problem"]


@pytest.mark.full(reason="the load lasts for 20 seconds, and a busy host cannot keep its rate")
@pytest.mark.parametrize("work", ["reads", "renewals"])
def test_busy_token_leads_top(acl_agent, work):
    server = acl_agent
    client = start_client(1, config=build_acl_config(), wait=False)
    wait_until(lambda: client.try_get("/v1/status/leader"), "the client agent has joined")
    token = server.create_token(
        'key_prefix "" { policy = "read" }\nsession_prefix "" { policy = "write" }', Description="busy"
    )
    headers = build_token_header(token)
    session = server.put("/v1/session/create", {"TTL": "1h"}, headers=headers).json["ID"]
    request = ("GET", "/v1/kv/color") if work == "reads" else ("PUT", f"/v1/session/renew/{session}")
    done, began = threading.Event(), time.monotonic()

    def send():
        count = 0
        while not done.wait(max(0, began + count / 130 - time.monotonic())):
            server.request(*request, headers=headers)
            count += 1

    def read_first():
        agents = client.get("/v1/praetor/load/clients", headers=server.management_headers).json
        return next(iter(agents[1]["Clients"] or []), {})

    def leads():
        first = read_first()
        return first.get("AccessorID") == token["AccessorID"] and abs(first["RequestsPerSecond"] - 130) <= 26

    run_in_background(send)
    wait_until(leads, "the token leads with its rate", show=read_first, pause=0.5)
    print(f"The token led after {time.monotonic() - began:.1f} s: {read_first()}")
    result = client.run_cli("top", "-format=json", env={"CONSUL_HTTP_TOKEN": server.management_token})
    done.set()

    first = next(it for it in json.loads(result.out) if it["Node"] == server.node)
    assert (first["Description"], first["Address"]) == ("busy", "127.0.0.1")
    assert client.get("/v1/praetor/load/clients", headers=headers).status == 403
