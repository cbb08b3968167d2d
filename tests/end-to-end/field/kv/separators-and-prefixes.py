"""https://github.com/hashicorp/consul/issues/2941 , https://github.com/jippi/hashi-ui/issues/427 , https://github.com/breser/git2consul/issues/118
Folders: deleting `apps/one/` took `apps/` with it; a listing with a separator showed a folder twice or not at all. Expected: a prefix with its slash touches what begins with it and no more; the folder's own key stays
unless it is named; keys fold at the separator, in the order of their bytes.
"""

from field import *
from urllib.parse import quote

a = Agent()
keys = ["apps/", "apps/one/", "apps/one/a", "apps/one/b/c", "apps/one-two", "apps/one2/a", "apps/é", "apps/Z", "apps0"]
for k in keys:
    a.put("/v1/kv/" + quote(k, safe="/"), "x")
got = a.get("/v1/kv/apps/?keys&separator=/").json
check(
    got == ["apps/", "apps/Z", "apps/one-two", "apps/one/", "apps/one2/", "apps/é"],
    "a listing folds folders, each once",
    got,
)
check(
    a.get("/v1/kv/apps?keys&separator=/").json == ["apps/", "apps0"],
    "from above too",
    a.get("/v1/kv/apps?keys&separator=/").json,
)
check(
    a.cli("kv", "get", "-keys", "apps/").out.splitlines() == got,
    "the command line shows the same",
    a.cli("kv", "get", "-keys", "apps/").out,
)
check(
    a.get("/v1/kv/apps/one/?keys&separator=").json == ["apps/one/", "apps/one/a", "apps/one/b/c"],
    "an empty separator folds nothing",
    a.get("/v1/kv/apps/one/?keys&separator=").json,
)
a.request("DELETE", "/v1/kv/apps/one/?recurse")
left = a.get("/v1/kv/?keys").json
check(
    sorted(left) == sorted(k for k in keys if not k.startswith("apps/one/")),
    "deleting a folder leaves its neighbours and its parent",
    left,
)
a.cli("kv", "delete", "apps/")
check(
    "apps/" not in a.get("/v1/kv/?keys").json and "apps/Z" in a.get("/v1/kv/?keys").json,
    "deleting the folder's key leaves what is in it",
    a.get("/v1/kv/?keys").json,
)
done()
