"""Loads that make the state large, or fill its quota."""

import json
import re
import uuid

from harness.acl import build_acl_config, build_token_header
from harness.waiting import happens_within
from overload.agents import assert_all_succeed, call, register, start_agent, start_servers
from overload.clients import MANY_CONNECTIONS, WITH_ACLS, send_all, write_keys
from overload.decorators import scenario


@scenario
async def test_one_small_follower():
    """A follower restarts with too little memory. If that stops the writes, the operator must learn its name."""
    leader, small, _ = start_servers(1024, MANY_CONNECTIONS)
    await write_keys(leader, "data/", 1000, 100_000)
    small.stop()
    small.mib = 256
    small.start()

    def add_key():
        return call(leader, "PUT", f"/v1/kv/new/{uuid.uuid4()}", "1")

    if happens_within(lambda: add_key().status != 200, seconds=20, pause=0.5):
        findings = map(json.dumps, leader.manage("GET", "/v1/praetor/status")["Findings"])
        texts = [add_key().text, *(it for it in findings if re.search("quota|memory", it))]
        assert any(small.node in it for it in texts), f"an error or a finding names {small.node}: {texts}"
    else:
        print("the cluster kept accepting writes")


@scenario
async def test_many_resolvers():
    """The last of 2,000 unrelated resolvers must cost the server about as much as the first."""
    server = start_agent(0, None, WITH_ACLS)

    def build_resolver(n):
        return {"Kind": "service-resolver", "Name": f"app{n}", "ConnectTimeout": "3s"}

    async def measure_milliseconds(numbers):
        before = server.read_processor_seconds()
        await send_all(server, [("PUT", "/v1/config", build_resolver(n)) for n in numbers])
        return (server.read_processor_seconds() - before) * 1000 / len(numbers)

    early, _, late = [await measure_milliseconds(it) for it in (range(200), range(200, 1800), range(1800, 2000))]
    print(f"a write takes {early:.1f} ms of processor time at first, and {late:.1f} ms at last")
    # The measurement has steps of 0.05 ms.
    assert late < 3 * early + 0.2, "a late write costs less than three early writes"


@scenario
async def test_revoking_at_a_full_state():
    """A service fills the quota and its reserve with instances. The operator must still be able to lock it out."""
    server, stored = start_agent(0, None, {**build_acl_config(), "limits": {"state_max_size_mb": 8}}), 0
    token = server.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "blog"}]})

    def build_intention(name, **source):
        return {"Kind": "service-intentions", "Name": name, "Sources": [source]}

    server.manage("PUT", "/v1/config", build_intention("*", Name="*", Action="allow"))
    policy = server.create_policy('key_prefix "" { policy = "read" }')
    for size in 20_000, 2000, 200, 1:
        while stored < 5000:
            instance = {"ID": f"b{stored}", "Service": "blog", "Tags": ["x" * size]}
            response = register(server, server.node, instance, build_token_header(token), SkipNodeUpdate=True)
            if response.status != 200:
                break
            stored += 1
    assert stored and response.status != 200, "the service fills the quota with its instances"
    rules = policy["Rules"] + "".join(f'\nkey_prefix "secrets/{n}/" {{ policy = "deny" }}' for n in range(40))
    revocations = [
        ("PUT", "/v1/config", build_intention("bank", Name="blog", Action="deny")),
        ("PUT", f"/v1/acl/policy/{policy['ID']}", {"Name": policy["Name"], "Rules": rules}),
        ("DELETE", f"/v1/acl/token/{token['AccessorID']}"),
    ]
    assert_all_succeed(lambda it: call(server, *it), revocations, threads=1)
