"""Loads that make the state large, or fill its quota."""

from clients import *


async def one_small_follower():
    """A follower restarts with too little memory. If that stops the writes, the operator must learn its name."""
    first, small, _ = start_servers(1024, MANY_CONNECTIONS)
    await write_keys(first, "data/", 1000, 100_000)
    small.stop()
    small.mib = 256
    small.start()
    add_key = lambda: call(first, "PUT", f"/v1/kv/new/{uuid.uuid4()}", "1")
    if within(20, lambda: add_key().status != 200):
        findings = map(json.dumps, first.manage("GET", "/v1/praetor/status")["Findings"])
        texts = [add_key().text, *(it for it in findings if re.search("quota|memory", it))]
        need(any(small.node in it for it in texts), f"nothing names {small.node}: {texts}")


async def many_resolvers():
    """The last of 2,000 unrelated resolvers must cost the server about as much as the first."""
    server = start(0, None, WITH_ACLS)
    resolver = lambda n: {"Kind": "service-resolver", "Name": f"app{n}", "ConnectTimeout": "3s"}

    async def milliseconds_each(numbers):
        before = processor_seconds(server)
        await send_all(server, [("PUT", "/v1/config", resolver(n)) for n in numbers])
        return (processor_seconds(server) - before) * 1000 / len(numbers)

    early, _, late = [await milliseconds_each(it) for it in (range(200), range(200, 1800), range(1800, 2000))]
    note = f"a write takes {early:.1f} ms of processor time at first, and {late:.1f} ms at last"
    need(late < 3 * early + 0.2, note)  # The measurement has steps of 0.05 ms.
    return note


async def revoking_at_a_full_state():
    """A service fills the quota and its reserve with instances. The operator must still be able to lock it out."""
    server, stored = start(0, None, {**acl_config(), "limits": {"state_max_size_mb": 8}}), 0
    token = server.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "blog"}]})
    intention = lambda name, **source: {"Kind": "service-intentions", "Name": name, "Sources": [source]}
    server.manage("PUT", "/v1/config", intention("*", Name="*", Action="allow"))
    policy = server.policy('key_prefix "" { policy = "read" }')
    for size in 20_000, 2000, 200, 1:
        while stored < 5000:
            instance = {"ID": f"b{stored}", "Service": "blog", "Tags": ["x" * size]}
            if (got := register(server, server.node, instance, header(token), SkipNodeUpdate=True)).status != 200:
                break
            stored += 1
    need(stored and got.status != 200, f"the service did not fill the quota with {stored} instances: {got}")
    rules = policy["Rules"] + "".join(f'\nkey_prefix "secrets/{n}/" {{ policy = "deny" }}' for n in range(40))
    revocations = [
        ("PUT", "/v1/config", intention("bank", Name="blog", Action="deny")),
        ("PUT", f"/v1/acl/policy/{policy['ID']}", {"Name": policy["Name"], "Rules": rules}),
        ("DELETE", f"/v1/acl/token/{token['AccessorID']}"),
    ]
    all_succeed(lambda it: call(server, *it), revocations, threads=1)


SCENARIOS = [one_small_follower, many_resolvers, revoking_at_a_full_state]
