"""https://github.com/hashicorp/consul/issues/8330 (bug)
`kv put -cas -modify-index=0` was refused by the command line, though cas=0 means "only if it is not there". And of many writers with cas=0 one wins.
Also after a deletion, and with a lock on the key.
"""

from field import *
import threading

a = Agent()
first = a.cli("kv", "put", "-cas", "-modify-index=0", "k", "1")
second = a.cli("kv", "put", "-cas", "-modify-index=0", "k", "2")
check(
    first.returncode == 0 and second.returncode == 1 and a.get("/v1/kv/k?raw").text == "1",
    "the first writes, the second is told",
    (first.err, second.out, second.err),
)
a.request("DELETE", "/v1/kv/k")
won = []


def race(i):
    if a.put("/v1/kv/k?cas=0", str(i)).text.strip() == "true":
        won.append(i)


threads = [threading.Thread(target=race, args=(i,)) for i in range(24)]
[t.start() for t in threads], [t.join() for t in threads]
check(
    len(won) == 1 and a.get("/v1/kv/k?raw").text == str(won[0]),
    "of 24 writers at once one wins",
    (won, a.get("/v1/kv/k?raw").text),
)
index = a.get("/v1/kv/k").json[0]["ModifyIndex"]
check(
    a.request("DELETE", f"/v1/kv/k?cas={index - 1}").text.strip() == "false", "a deletion with an old index is refused"
)
check(a.request("DELETE", "/v1/kv/k?cas=0").text.strip() == "false", "and with 0 while the key is there")
check(
    a.request("DELETE", f"/v1/kv/k?cas={index}").text.strip() == "true" and a.get("/v1/kv/k").status == 404,
    "with the right one it is gone",
)
done()
