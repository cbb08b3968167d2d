"""Keys with // or . and .. inside, or %2F at the start: the write was redirected and lost, or landed elsewhere.

Expected: either the key holds the value afterwards, or the writer is told that it failed; never a success that
cannot be read back, never another key changed.

https://github.com/hashicorp/consul/issues/15933 (open)
https://github.com/hashicorp/consul/issues/3476
https://github.com/hashicorp/consul/issues/1409
"""


def test_double_slashes_and_dots_in_keys(agent):
    agent.put("/v1/kv/b", "precious")
    for key in ("foo//bar", "a/../b", "a/./c", "x//", "..", "d/.."):
        before = agent.get("/v1/kv/?keys").json
        put = agent.run_cli("kv", "put", key, "value-" + key)
        got = agent.run_cli("kv", "get", key)
        after = agent.get("/v1/kv/?keys").json
        kept = put.returncode == 0 and got.out == f"value-{key}\n" and after == sorted(before + [key])
        told = put.returncode != 0 and after == before
        assert kept or told, (
            f"{key!r} is stored unchanged, or the command fails: {put.returncode}, {put.out}, {put.err}, {got.out}, {got.err}, {after}"
        )
    assert agent.get("/v1/kv/b?raw").text == "precious", "writing a/../b leaves b alone"
    for command, meant in (
        (["delete", "a/../b"], "a/../b"),
        (["delete", "-recurse", "team//"], "team//"),
        (["delete", "-recurse", "x/.."], "x/.."),
    ):
        for key in ("b", "team/plan", "other"):
            agent.put("/v1/kv/" + key, "precious")
        got = agent.run_cli("kv", *command)
        left = set(agent.get("/v1/kv/?keys").json)
        assert {"b", "team/plan", "other"} <= left, (
            f"kv {' '.join(command)} deletes nothing else: {got.returncode}, {got.out}, {got.err}"
        )
