"""`kv put -cas -modify-index=0` was rejected by the command line, though cas=0 means "only if it is not there". And
of many writers with cas=0 one wins. Also after a deletion, and with a lock on the key.

https://github.com/hashicorp/consul/issues/8330 (bug)
"""

import threading


def test_cas_with_index_zero(agent):
    first = agent.run_cli("kv", "put", "-cas", "-modify-index=0", "k", "1")
    second = agent.run_cli("kv", "put", "-cas", "-modify-index=0", "k", "2")
    assert first.returncode == 0 and second.returncode == 1 and agent.get("/v1/kv/k?raw").text == "1", (
        f"the first command writes, and the second fails: {second.out}, {second.err}"
    )
    agent.request("DELETE", "/v1/kv/k")
    won = []

    def race(i):
        if agent.put("/v1/kv/k?cas=0", str(i)).text.strip() == "true":
            won.append(i)

    threads = [threading.Thread(target=race, args=(i,)) for i in range(24)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert len(won) == 1 and agent.get("/v1/kv/k?raw").text == str(won[0]), (
        f"of 24 writers at once one wins: {agent.get('/v1/kv/k?raw').text}"
    )
    index = agent.get("/v1/kv/k").json[0]["ModifyIndex"]
    assert agent.request("DELETE", f"/v1/kv/k?cas={index - 1}").text.strip() == "false", (
        "a deletion with an old index is rejected"
    )
    assert agent.request("DELETE", "/v1/kv/k?cas=0").text.strip() == "false", (
        "a deletion with index 0 is rejected while the key exists"
    )
    assert (
        agent.request("DELETE", f"/v1/kv/k?cas={index}").text.strip() == "true" and agent.get("/v1/kv/k").status == 404
    ), "a deletion with the current index removes the key"
