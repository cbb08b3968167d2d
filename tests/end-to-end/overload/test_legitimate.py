"""Large but legitimate workloads, each of which a limit once rejected or changed."""

import asyncio
import os
import re
import selectors
import socket
import subprocess
import time

from harness.acl import ROOT, build_acl_config, build_token_header
from harness.files import write_file
from harness.mesh import register_sidecar
from harness.waiting import wait_until
from harness.xds import Envoy
from overload.agents import (
    assert_all_succeed,
    build_proxy,
    call,
    create_tokens,
    read_gauge,
    read_rejections,
    register,
    register_like_nomad,
    start_agent,
    start_servers,
    started_agents,
)
from overload.clients import READ_CONFIG, WITH_ACLS, Watchers, wait_in_thread, write_keys
from overload.decorators import in_event_loop

NOMAD = 'node_prefix "" { policy = "write" }\nservice_prefix "" { policy = "write" }'
VAULT = 'key_prefix "vault/" { policy = "write" }\nsession_prefix "" { policy = "write" }'


def put_keys(agent, count, size, token=ROOT, threads=16):
    value = os.urandom(size)
    assert_all_succeed(lambda n: call(agent, "PUT", f"/v1/kv/vault/{n}", value, token), range(count), threads)


def test_node_with_450_instances():
    agent, meta = start_agent(0, 1024), {f"label_{n}": f"value-of-label-{n}" for n in range(30)}
    register(
        agent,
        "big",
        None,
        NodeMeta=meta,
        Checks=[{"CheckID": it, "Status": "passing", "Output": "x" * 4000} for it in "ab"],
    )
    assert_all_succeed(lambda n: register(agent, "big", {"Service": f"app{n}"}, NodeMeta=meta), range(450))
    found = agent.manage("GET", "/v1/health/service/app0")[0]
    assert found["Node"]["Meta"] == meta and len(found["Checks"]) == 2, (
        "the response has the metadata and the checks of the node"
    )


def test_node_with_300_checks():
    agent = start_agent(0, 1024, build_acl_config())
    token = agent.create_token(NOMAD)
    client = start_agent(1, 1024, build_acl_config({"agent": token["SecretID"]}), role=())
    assert_all_succeed(
        lambda n: call(
            client, "PUT", "/v1/agent/check/register", {"Name": f"c{n}", "TTL": "1h"}, build_token_header(token)
        ),
        range(300),
    )
    wait_until(
        lambda: len(agent.manage("GET", "/v1/health/node/n1")) == 301,
        "the catalog has all checks",
        seconds=40,
        pause=0.5,
    )


def test_service_with_5000_instances():
    agent = start_agent(0, 1024, build_acl_config())
    token = build_token_header(agent.create_token(NOMAD))
    assert_all_succeed(lambda n: register_like_nomad(agent, "shop", n, token), range(5000))


def test_agent_with_300_sidecars():
    token = build_token_header(start_agent(0, 1024, build_acl_config()).create_token(NOMAD))
    client = start_agent(1, 256, {**build_acl_config(), "ports": {"sidecar_max_port": 29000}}, role=())
    own = {"Proxy": {"Upstreams": build_proxy("", "abcde")["Proxy"]["Upstreams"]}, "Check": {"TTL": "1h"}}

    def build_service(n):
        return {
            "ID": f"{n}",
            "Name": f"app{n % 50}",
            "Port": 80,
            "Check": {"TTL": "1h"},
            "Connect": {"SidecarService": own},
        }

    assert_all_succeed(
        lambda n: call(client, "PUT", "/v1/agent/service/register", build_service(n), token), range(300), threads=4
    )


def test_proxy_with_1200_services():
    agent = start_agent(0, 512)
    assert_all_succeed(
        lambda n: register(
            agent, f"host{n // 40}", build_proxy(f"app{n // 2}") if n % 2 else {"Service": f"app{n // 2}"}
        ),
        range(2400),
    )
    proxy = Envoy(agent, register_sidecar(agent, "web", proxy={"Mode": "transparent"}))
    wait_until(
        lambda: sum(it.startswith("app") for it in proxy.clusters) == 1200,
        "the proxy gets a cluster for each service",
        seconds=90,
        pause=0.5,
    )


def test_watcher_of_2000_services():
    agent, client = start_agent(0, 512), start_agent(1, 1024, {"limits": {"http_max_conns_per_client": 10000}}, role=())
    assert_all_succeed(lambda n: register(agent, f"host{n // 20}", {"Service": f"app{n}"}), range(2000))
    index = client.get("/v1/catalog/services").index
    with selectors.DefaultSelector() as waiting:
        for n in range(2000):
            connection = waiting.register(
                socket.create_connection((client.address, 8500)), selectors.EVENT_READ
            ).fileobj
            connection.sendall(
                f"GET /v1/health/service/app{n}?stale&index={index} HTTP/1.1\r\nHost: x\r\n\r\n".encode()
            )
        assert not waiting.select(10), "all blocking queries keep waiting"


@in_event_loop
async def test_agent_with_10000_queries():
    """250 applications with a token each watch 40 keys. One transaction then wakes all queries."""
    servers, client = start_servers(512, WITH_ACLS), start_agent(3, 512, WITH_ACLS, role=())
    await write_keys(servers[0], "config/", 40, 100)
    tokens = create_tokens(servers[0], 250, READ_CONFIG)
    watchers = Watchers(client, pause=5, keys=40, token_of=lambda n: tokens[n // 40])
    await watchers.open_until_rejected(10_000, at_once=40)
    await asyncio.sleep(10)
    assert watchers.succeeded == 10_000 and not watchers.failed, f"all queries succeed before the change: {watchers}"
    await write_keys(servers[0], "config/", 40, 100)
    await wait_in_thread(
        lambda: watchers.succeeded == 20_000 or watchers.failed, "the change wakes all queries", show=lambda: watchers
    )
    await asyncio.sleep(12)  # A query that waits in the fair queue is rejected after 10 seconds.
    assert watchers.succeeded == 20_000 and not watchers.failed, f"all queries succeed after the change: {watchers}"
    assert not any(map(read_rejections, started_agents)), "no agent rejects a request"
    *server_peaks, client_peak = (it.read_memory_mib("VmHWM") for it in (*servers, client))
    print(f"peak RSS {max(server_peaks):.0f} MiB at a server, {client_peak:.0f} MiB at the client agent")


def test_parallel_writes_of_vault():
    token = build_token_header(start_agent(0, 1024, build_acl_config()).create_token(VAULT))
    put_keys(start_agent(1, 1024, build_acl_config(), role=()), 384, 400 << 10, token, threads=128)


def test_1000_parallel_writes_of_512_kib():
    """Ten addresses write values of the largest size, all at the same time."""
    agent, value = start_agent(0, 2048), os.urandom(512 << 10)
    assert_all_succeed(
        lambda n: call(agent, "PUT", f"/v1/kv/{n % 100}", value, source=f"127.9.9.{1 + n % 10}"), range(1000), 1000
    )


def test_export_of_70_mib():
    put_keys(start_agent(0, 1024), 70 * 64, 16 << 10)
    response = call(start_agent(1, 2048, role=()), "GET", "/v1/kv/?recurse")
    assert response.status == 200 and len(response.json) == 70 * 64, "the export has all KV entries"


def test_restore_of_130_mib():
    old = start_agent(0, 2048)
    put_keys(old, 4160, 32 << 10)
    archive = call(old, "GET", "/v1/snapshot").body
    old.kill()
    small = start_agent(0, 256)
    assert "exceeds the quota" in call(small, "PUT", "/v1/snapshot", archive).text, (
        "a server that is too small rejects the snapshot"
    )
    small.kill()
    new = start_agent(0, 512)
    assert_all_succeed(
        lambda it: call(new, "PUT", *it),
        [("/v1/snapshot", archive), ("/v1/session/create", {}), ("/v1/kv/new", "x")],
        threads=1,
    )


def test_restore_of_200_mb():
    old = start_agent(0, 2048)
    assert_all_succeed(lambda n: call(old, "PUT", f"/v1/kv/{n}", os.urandom(256 << 10)), range(800), threads=8)
    archive = call(old, "GET", "/v1/snapshot").body
    old.kill()
    assert len(archive) > 200_000_000, "the values cannot be compressed"
    new = start_agent(0, 1024)
    assert_all_succeed(lambda it: call(new, "PUT", *it), [("/v1/snapshot", archive), ("/v1/kv/new", "x")], threads=1)


def test_limited_token_at_full_speed():
    """No limit rejects a token that sends as fast as it can. bench/secure.py measures its rate. Needs wrk."""
    agent = start_agent(0, 512, build_acl_config())
    header = f"X-Consul-Token: {agent.create_token(VAULT)['SecretID']}"
    for method in "PUT", "GET":
        script = write_file(
            "request.lua",
            f'wrk.method = "{method}"' + "\nwrk.body = tostring(math.random())" * (method == "PUT"),
        )

        url = f"http://{agent.address}:8500/v1/kv/vault/a"
        output = subprocess.check_output(["wrk", "-t1", "-c64", "-d10s", "-s", script, "-H", header, url], text=True)
        assert int(re.search(r"(\d+) requests in", output)[1]) > 0, output
        assert "Non-2xx" not in output and "Socket errors" not in output, output


def test_server_with_200_mib():
    """The measurement of docs/howto/size-servers.md. The heap is read when the idle agent has collected its garbage."""
    agent = start_agent(0, 200, {**build_acl_config(), "limits": {"grpc_max_conns_per_client": 0}})
    token = agent.create_token(NOMAD)

    def print_memory(step):
        time.sleep(12)
        state, heap = (read_gauge(agent, it) / (1 << 20) for it in ("state_size", "heap_alloc_bytes"))
        anonymous, peak = map(agent.read_memory_mib, ("RssAnon", "VmHWM"))
        print(f"{step}: state {state:.1f}, heap {heap:.1f}, anonymous RSS {anonymous:.0f}, peak RSS {peak:.0f} MiB")

    print_memory("empty")
    assert_all_succeed(lambda n: register_like_nomad(agent, f"app{n % 100}", n, build_token_header(token)), range(1000))
    print_memory("1,000 instances")
    assert_all_succeed(
        lambda n: register(
            agent, f"pod{n}", build_proxy(f"app{n % 100}", [f"app{(n + it) % 100}" for it in range(1, 6)])
        ),
        range(200),
    )
    proxies = [Envoy(agent, f"app{n % 100}-proxy", f"pod{n}", token["SecretID"]) for n in range(200)]
    wait_until(
        lambda: all(len(it.endpoints) == 5 and it.get_listener("public_listener") for it in proxies),
        "each proxy gets its configuration",
        seconds=120,
        pause=0.5,
    )
    print_memory("and 200 xDS streams")
    put_keys(agent, 10_000, 1024)
    print_memory("and 10,000 KV entries of 1 KiB")
    assert not read_rejections(agent), "the server rejects no request"
