"""Reports about the subscriptions and caches of client agents. The numbers are of https://github.com/hashicorp/consul/issues.
Expected: what a client agent answers from a view or from a shared call is what its server answers.
"""

# full: it waits for many confirmations of a view.
from cluster import *

head = Agent()
agent = client(1)


def put(path, body=None):
    if (got := head.put(f"/v1/{path}", body)).status != 200:
        sys.exit(f"WRONG {path}: {got}")


def register(node, number, health="passing", name="web", tags=("a",), **more):
    put(
        "catalog/register",
        {
            "Node": node,
            "Address": f"10.0.0.{number}",
            "Service": {"ID": "web", "Service": name, "Tags": tags, "Port": 80},
            "Check": {"Name": "c", "ServiceID": "web", "Status": health},
            **more,
        },
    )


def same(what, query="web?stale", from_view=True):
    def answers():
        got, want = (it.get(f"/v1/health/service/{query}") for it in (agent, head))
        is_view = got.headers["X-Consul-Query-Backend"] == "streaming"
        return (got.status, got.index, is_view or not from_view, got.text), (200, want.index, True, want.text)

    check(until(lambda: len(set(answers())) == 1), f"{what}: {query}", answers())


register("w10", 1, tags=("a", "B"), NodeMeta={"os": "linux"})
register("W2", 2, "warning")
same("5300: frequent reads come from a view")
register("w1", 3, "critical")
register("w1-a", 4, name="Web", ID="11111111-1111-1111-1111-111111111111")
same("9239: later instances are in the server's order")
same("9702: the case of the name is ignored", "WEB?stale")
for meta in "os:linux", "os:other", "os":
    same("9730: the metadata of nodes selects", f"web?stale&node-meta={meta}")
for tags in "a&tag=B", "b", "a&tag=x", "":
    same("3483: tags select", f"web?stale&tag={tags}")
check(
    agent.short("b.wEb.service.consul") == ["10.0.0.1"] and status(agent.dig("x.web.service.consul")) == "NXDOMAIN",
    "9695: also in DNS",
)
for query in "web?stale&passing", "web?stale":
    same("5038: a filter leaves the view as it is", query)
same("5961: an expression selects", "web?stale&filter=Node.Node==w1", from_view=False)
same("21548: the cache shares the view", "web?cached")
check(
    int(agent.get("/v1/health/service/web?max_stale=1ms").headers["X-Consul-LastContact"]) <= 1,
    "4541: max_stale bounds the age",
)

put("catalog/register", {"Node": "W2", "Address": "10.0.0.22"})
same("5450: a node has a new address")
put("catalog/register", {"Node": "w0", "Address": "10.0.0.4", "ID": "11111111-1111-1111-1111-111111111111"})
same("4413: a node has a new name")
put("catalog/register", {"Node": "W2", "SkipNodeUpdate": True, "Check": {"Name": "disk", "Status": "critical"}})
same("3970: a node has a new check")
put("catalog/deregister", {"Node": "W2", "CheckID": "disk"})
same("3970: and loses it")
register("w1", 3, name="other")
same("3899: an instance changes to another service")

for path in "catalog/service/web?stale", "health/checks/web?stale", "health/service/web?cached":
    same("the view is current")
    url, tag = f"/v1/{path}&index={head.get(f'/v1/{path}').index}", os.urandom(8).hex()
    waits = [background(lambda: agent.get(url)) for _ in range(8)]
    check(agent.get(f"{url}&wait=100ms").index > 0, f"5358: a short wait ends beside long ones: {path}")
    register("w10", 1, tags=[tag])
    check(all(tag in it().text for it in waits), f"8980: all that wait get the change: {path}")

for node in "w10", "W2":
    put("catalog/deregister", {"Node": node})
check(until(lambda: status(agent.dig("web.service.consul")) == "NXDOMAIN"), "1188: the last instance leaves DNS")
register("w1", 3)
same("564: and a new one is found")
head.stop(signal.SIGKILL)
check(until(lambda: status(agent.dig("web.service.consul")) == "SERVFAIL"), "1888: without servers DNS fails")
done()
