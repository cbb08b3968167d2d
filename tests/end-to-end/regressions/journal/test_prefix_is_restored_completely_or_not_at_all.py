"""`kv restore -recurse` changes all keys that differ, or none."""

import base64

import pytest

from harness.acl import AclAgent, build_acl_config
from harness.web import serve_http

RELAY = ("127.0.0.1", 8700)


def start():
    """Returns an agent whose keys under shop/ were changed after the returned time."""
    agent = AclAgent(config={**build_acl_config(), "journal": {"keep_values": ["shop/"]}})
    for key in ("shop/changed", "shop/deleted", "shop/same", "other"):
        agent.manage("PUT", f"/v1/kv/{key}?flags=7", "old")
    time = agent.manage("GET", "/v1/praetor/journal?kind=key")["Events"][0]["Time"]
    for key in ("shop/changed", "shop/created", "other"):
        agent.manage("PUT", f"/v1/kv/{key}", "new")
    agent.manage("DELETE", "/v1/kv/shop/deleted")
    return agent, time


def read_keys(agent):
    return {
        it["Key"]: (base64.b64decode(it["Value"] or ""), it["Flags"]) for it in agent.manage("GET", "/v1/kv/?recurse")
    }


def restore(agent, time, *flags, prefix="shop/"):
    return agent.run_root_cli("kv", "restore", "-recurse", "-to", time, *flags, prefix)


def test_prefix_is_restored_unless_a_write_races_or_the_history_has_a_gap():
    agent, time = start()

    def write_before_the_transaction(request):
        if request.path.startswith("/v1/txn"):
            agent.manage("PUT", "/v1/kv/shop/deleted", "raced")
        response = agent.request(request.command, request.path, request.body or None, agent.management_headers)
        return response.status, response.body, ("X-Consul-Index", response.index)

    expected = read_keys(agent) | {"shop/deleted": (b"raced", 0)}
    serve_http(write_before_the_transaction, RELAY)
    raced = restore(agent, time, "-apply", "-http-addr", "{}:{}".format(*RELAY))
    assert raced.returncode == 1 and "at the same time" in raced.err, raced.err
    gap = restore(agent, "2020-01-01T00:00:00Z", "-apply")
    assert gap.returncode == 1 and "complete only since" in gap.err, gap.err
    preview = restore(agent, time)
    assert preview.out.split() == ["revert", "shop/changed", "delete", "shop/created", "revert", "shop/deleted"]
    assert read_keys(agent) == expected, "no key has changed"

    assert restore(agent, time, "-apply").returncode == 0
    old = dict.fromkeys(("shop/changed", "shop/deleted", "shop/same"), (b"old", 7))
    assert read_keys(agent) == {**old, "other": (b"new", 0)}


@pytest.mark.full(reason="it starts the executable seven times")
def test_restore_names_each_other_obstacle():
    agent, time = start()
    partial = agent.create_token('key_prefix "shop/" { policy = "write" }\nkey "shop/same" { policy = "deny" }')

    def assert_rejected(reason, *flags, to=time, **options):
        before = read_keys(agent)
        result = restore(agent, to, "-apply", *flags, **options)
        assert result.returncode == 1 and reason in result.err, result.err
        assert read_keys(agent) == before

    assert_rejected("requires -to", to="yesterday")
    assert_rejected("whole prefix", "-token", partial["SecretID"])
    assert_rejected("lacks its earlier value", prefix="")
    agent.manage("PUT", "/v1/txn", [{"KV": {"Verb": "set", "Key": f"shop/many/{n}"}} for n in range(128)])
    assert_rejected("131 keys differ")
    assert restore(agent, time, "-apply", prefix="shop/many/").returncode == 0
    agent.manage("PUT", "/v1/kv/shop/changed?ttl=1h", "new")
    assert_rejected("has an expiry")
