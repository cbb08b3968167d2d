"""Large but legitimate workloads, each of which a limit once rejected or changed. A function may return a note for its row."""

import selectors

from clients import *

NOMAD = 'node_prefix "" { policy = "write" }\nservice_prefix "" { policy = "write" }'
VAULT = 'key_prefix "vault/" { policy = "write" }\nsession_prefix "" { policy = "write" }'


def put_keys(agent, count, size, token=ROOT, threads=16):
    value = os.urandom(size)
    all_succeed(lambda n: call(agent, "PUT", f"/v1/kv/vault/{n}", value, token), range(count), threads)


def node_with_450_instances():
    agent, meta = start(0, 1024), {f"label_{n}": f"value-of-label-{n}" for n in range(30)}
    register(
        agent,
        "big",
        None,
        NodeMeta=meta,
        Checks=[{"CheckID": it, "Status": "passing", "Output": "x" * 4000} for it in "ab"],
    )
    all_succeed(lambda n: register(agent, "big", {"Service": f"app{n}"}, NodeMeta=meta), range(450))
    found = agent.manage("GET", "/v1/health/service/app0")[0]
    need(
        found["Node"]["Meta"] == meta and len(found["Checks"]) == 2,
        "the response lacks the metadata or the checks of the node",
    )


def node_with_300_checks():
    agent = start(0, 1024, acl_config())
    local = start(1, 1024, acl_config({"agent": (token := agent.token(NOMAD))["SecretID"]}), role=())
    all_succeed(
        lambda n: call(local, "PUT", "/v1/agent/check/register", {"Name": f"c{n}", "TTL": "1h"}, header(token)),
        range(300),
    )
    need(within(40, lambda: len(agent.manage("GET", "/v1/health/node/n1")) == 301), "the catalog lacks checks")


def service_with_5000_instances():
    agent = start(0, 1024, acl_config())
    token = header(agent.token(NOMAD))
    all_succeed(lambda n: register_like_nomad(agent, "shop", n, token), range(5000))


def agent_with_300_sidecars():
    token = header(start(0, 1024, acl_config()).token(NOMAD))
    local = start(1, 256, {**acl_config(), "ports": {"sidecar_max_port": 29000}}, role=())
    own = {"Proxy": {"Upstreams": proxy_of("", "abcde")["Proxy"]["Upstreams"]}, "Check": {"TTL": "1h"}}
    service = lambda n: {
        "ID": f"{n}",
        "Name": f"app{n % 50}",
        "Port": 80,
        "Check": {"TTL": "1h"},
        "Connect": {"SidecarService": own},
    }
    all_succeed(lambda n: call(local, "PUT", "/v1/agent/service/register", service(n), token), range(300), threads=4)


def proxy_with_1200_services():
    agent = start(0, 512)
    all_succeed(
        lambda n: register(agent, f"host{n // 40}", proxy_of(f"app{n // 2}") if n % 2 else {"Service": f"app{n // 2}"}),
        range(2400),
    )
    proxy = Envoy(agent, sidecar(agent, "web", proxy={"Mode": "transparent"}))
    need(within(90, lambda: sum(it.startswith("app") for it in proxy.clusters) == 1200), "the proxy lacks clusters")


def watcher_of_2000_services():
    agent, local = start(0, 512), start(1, 1024, {"limits": {"http_max_conns_per_client": 10000}}, role=())
    all_succeed(lambda n: register(agent, f"host{n // 20}", {"Service": f"app{n}"}), range(2000))
    index = local.get("/v1/catalog/services").index
    with selectors.DefaultSelector() as waiting:
        for n in range(2000):
            connection = waiting.register(socket.create_connection((local.host, 8500)), selectors.EVENT_READ).fileobj
            connection.sendall(
                f"GET /v1/health/service/app{n}?stale&index={index} HTTP/1.1\r\nHost: x\r\n\r\n".encode()
            )
        need(not waiting.select(10), "a blocking query has returned")


async def agent_with_10000_queries():
    """250 applications with a token each watch 40 keys. One transaction then wakes all queries."""
    servers, local = start_servers(512, WITH_ACLS), start(3, 512, WITH_ACLS, role=())
    await write_keys(servers[0], "config/", 40, 100)
    tokens = create_tokens(servers[0], 250, READ_CONFIG)
    watchers = Watchers(local, pause=5, keys=40, token_of=lambda n: tokens[n // 40])
    await watchers.open_until_rejected(10_000, at_once=40)
    await asyncio.sleep(10)
    need(watchers.succeeded == 10_000 and not watchers.failed, f"before the change: {watchers}")
    await write_keys(servers[0], "config/", 40, 100)
    await eventually(60, lambda: watchers.succeeded == 20_000 or watchers.failed)
    await asyncio.sleep(12)  # A query that waits in the fair queue is rejected after 10 seconds.
    need(watchers.succeeded == 20_000 and not watchers.failed, f"after the change: {watchers}")
    need(not any(map(rejections, AGENTS)), "an agent has rejected requests")
    return f"peak RSS {max(map(resident_mib, servers))} MiB at a server, {resident_mib(local)} MiB at the client agent"


def parallel_writes_of_vault():
    token = header(start(0, 1024, acl_config()).token(VAULT))
    put_keys(start(1, 1024, acl_config(), role=()), 384, 400 << 10, token, threads=128)


def export_of_70_mib():
    put_keys(start(0, 1024), 70 * 64, 16 << 10)
    got = call(start(1, 2048, role=()), "GET", "/v1/kv/?recurse")
    need(got.status == 200 and len(got.json) == 70 * 64, got)


def restore_of_130_mib():
    old = start(0, 2048)
    put_keys(old, 4160, 32 << 10)
    archive = call(old, "GET", "/v1/snapshot").body
    old.stop(signal.SIGKILL)
    small = start(0, 256)
    need(
        "exceeds the quota" in call(small, "PUT", "/v1/snapshot", archive).text,
        "a server that is too small did not reject the snapshot",
    )
    small.stop(signal.SIGKILL)
    new = start(0, 512)
    all_succeed(
        lambda it: call(new, "PUT", *it),
        [("/v1/snapshot", archive), ("/v1/session/create", {}), ("/v1/kv/new", "x")],
        threads=1,
    )


def throughput_of_a_limited_token():
    """The tokens take turns, and the best round of each counts. Needs wrk."""
    agent = start(0, 512, acl_config())
    secrets, shares = [agent.token(VAULT)["SecretID"], "root"], {}
    for method in "PUT", "GET":
        script = write(
            f"{temp()}/request.lua",
            f'wrk.method = "{method}"' + "\nwrk.body = tostring(math.random())" * (method == "PUT"),
        )
        command = lambda secret: [
            "wrk",
            "-t1",
            "-c64",
            "-d2s",
            "-s",
            script,
            "-H",
            f"X-Consul-Token: {secret}",
            f"http://{agent.host}:8500/v1/kv/vault/a",
        ]
        outputs = [subprocess.run(command(it), capture_output=True, text=True, check=True).stdout for it in secrets * 5]
        need(not any("Non-2xx" in it for it in outputs), "requests failed")
        rates = [float(re.search(r"Requests/sec:\s*(\S+)", it)[1]) for it in outputs]
        shares[method] = max(rates[::2]) / max(rates[1::2])
    note = ", ".join(f"{method} reaches {share:.0%}" for method, share in shares.items())
    need(min(shares.values()) >= 0.9, note)
    return note


def server_with_200_mib():
    """The measurement of docs/howto/size-servers.md. The heap is read when the idle agent has collected its garbage."""
    agent, notes = start(0, 200, {**acl_config(), "limits": {"grpc_max_conns_per_client": 0}}), []
    token = agent.token(NOMAD)

    def note(step):
        time.sleep(12)
        mib = lambda name: gauge(agent, name) / (1 << 20)
        notes.append(
            f"\n       {step}: state {mib('state_size'):.1f} MiB, heap {mib('heap_alloc_bytes'):.1f} MiB, anonymous RSS {resident_mib(agent, 'RssAnon')} MiB, peak RSS {resident_mib(agent)} MiB"
        )

    note("empty")
    all_succeed(lambda n: register_like_nomad(agent, f"app{n % 100}", n, header(token)), range(1000))
    note("1,000 instances")
    all_succeed(
        lambda n: register(agent, f"pod{n}", proxy_of(f"app{n % 100}", [f"app{(n + it) % 100}" for it in range(1, 6)])),
        range(200),
    )
    proxies = [Envoy(agent, f"app{n % 100}-proxy", f"pod{n}", token["SecretID"]) for n in range(200)]
    need(
        within(120, lambda: all(len(it.endpoints) == 5 and it.listener("public_listener") for it in proxies)),
        "a proxy lacks its configuration",
    )
    note("and 200 xDS streams")
    put_keys(agent, 10_000, 1024)
    note("and 10,000 KV entries of 1 KiB")
    need(not rejections(agent), "the server has rejected requests")
    return "".join(notes)


WORKLOADS = [
    node_with_450_instances,
    node_with_300_checks,
    service_with_5000_instances,
    agent_with_300_sidecars,
    proxy_with_1200_services,
    watcher_of_2000_services,
    agent_with_10000_queries,
    parallel_writes_of_vault,
    export_of_70_mib,
    restore_of_130_mib,
    throughput_of_a_limited_token,
    server_with_200_mib,
]
