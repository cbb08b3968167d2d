"""https://github.com/hashicorp/consul/issues/15933 (open) , https://github.com/hashicorp/consul/issues/3476 , https://github.com/hashicorp/consul/issues/1409
Keys with // or . and .. inside, or %2F at the start: the write was redirected and lost, or landed elsewhere. Expected: either the key
holds the value afterwards, or the writer is told that it failed; never a success that cannot be read back, never another key changed.
"""

from field import *

a = Agent()
a.put("/v1/kv/b", "precious")
for key in ("foo//bar", "a/../b", "a/./c", "x//", "..", "d/.."):
    before = a.get("/v1/kv/?keys").json
    put = a.cli("kv", "put", key, "value-" + key)
    got = a.cli("kv", "get", key)
    after = a.get("/v1/kv/?keys").json
    kept = put.returncode == 0 and got.out == f"value-{key}\n" and after == sorted(before + [key])
    told = put.returncode != 0 and after == before
    check(
        kept or told,
        f"{key!r} is {'kept' if kept else 'refused, and the writer is told'}",
        (put.returncode, put.out, put.err, got.out, got.err, after),
    )
check(a.get("/v1/kv/b?raw").text == "precious", "writing a/../b leaves b alone", a.get("/v1/kv/b?raw").text)
for command, meant in (
    (["delete", "a/../b"], "a/../b"),
    (["delete", "-recurse", "team//"], "team//"),
    (["delete", "-recurse", "x/.."], "x/.."),
):
    for key in ("b", "team/plan", "other"):
        a.put("/v1/kv/" + key, "precious")
    got = a.cli("kv", *command)
    left = set(a.get("/v1/kv/?keys").json)
    check(
        {"b", "team/plan", "other"} <= left,
        f"kv {' '.join(command)} deletes nothing else",
        (got.returncode, got.out, got.err, left),
    )
done()
