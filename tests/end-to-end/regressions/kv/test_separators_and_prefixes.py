"""Directories: deleting `apps/one/` took `apps/` with it; a listing with a separator showed a directory twice or not
at all.

Expected: a prefix with its slash touches what begins with it and no more; the directory's own key stays unless it is
named; keys fold at the separator, in the order of their bytes.

https://github.com/hashicorp/consul/issues/2941
https://github.com/jippi/hashi-ui/issues/427
https://github.com/breser/git2consul/issues/118
"""

from urllib.parse import quote


def test_separators_and_prefixes(agent):
    keys = [
        "apps/",
        "apps/one/",
        "apps/one/a",
        "apps/one/b/c",
        "apps/one-two",
        "apps/one2/a",
        "apps/é",
        "apps/Z",
        "apps0",
    ]
    for k in keys:
        agent.put("/v1/kv/" + quote(k, safe="/"), "x")
    got = agent.get("/v1/kv/apps/?keys&separator=/").json
    assert got == ["apps/", "apps/Z", "apps/one-two", "apps/one/", "apps/one2/", "apps/é"], (
        "a listing folds directories, each once"
    )
    assert agent.get("/v1/kv/apps?keys&separator=/").json == ["apps/", "apps0"], (
        "a prefix without a slash also folds directories"
    )
    assert agent.run_cli("kv", "get", "-keys", "apps/").out.splitlines() == got, "the command line shows the same"
    assert agent.get("/v1/kv/apps/one/?keys&separator=").json == ["apps/one/", "apps/one/a", "apps/one/b/c"], (
        "an empty separator folds nothing"
    )
    agent.request("DELETE", "/v1/kv/apps/one/?recurse")
    left = agent.get("/v1/kv/?keys").json
    assert sorted(left) == sorted(k for k in keys if not k.startswith("apps/one/")), (
        "deleting a directory leaves its neighbours and its parent"
    )
    agent.run_cli("kv", "delete", "apps/")
    assert "apps/" not in agent.get("/v1/kv/?keys").json and "apps/Z" in agent.get("/v1/kv/?keys").json, (
        "deleting the directory's key leaves what is in it"
    )
