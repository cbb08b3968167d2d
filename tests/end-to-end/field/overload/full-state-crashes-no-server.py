"""A token fills a small server with records of many shapes. The quota must refuse it before the memory ends, also after a restart."""
# full: writes hundreds of megabytes.
import itertools
from concurrent.futures import ThreadPoolExecutor

from acl import *

HEAP = {"DOTNET_GCHeapHardLimit": f"{384 << 20:x}"}
LETTERS = [f"{i:x}" for i in range(20000)]
RULES = "".join(f'{kind}_prefix "a" {{ policy = "write" }}\n' for kind in ("key", "node", "service", "session", "query"))


def instance(name, checks=(), **service):
    return "PUT", "/v1/catalog/register", {"Node": name, "Address": "10.0.0.1", "Service": {"Service": name, **service}, "Checks": checks}


SHAPES = {
    "values": lambda name: ("PUT", f"/v1/kv/{name}", "x" * 500_000),
    "keys": lambda name: ("PUT", "/v1/txn", [{"KV": {"Verb": "set", "Key": f"{name}/{i}"}} for i in range(128)]),
    "tags": lambda name: instance(name, Tags=LETTERS),
    "checks": lambda name: instance(name, [{"CheckID": it, "ServiceID": name} for it in LETTERS[:500]]),
    "settings": lambda name: instance(name, Kind="connect-proxy", Port=1, Proxy={"DestinationServiceName": "a", "Config": {"a": [{it: [1]} for it in LETTERS[:3000]]}}),
    "entries": lambda name: ("PUT", "/v1/config", {"Kind": "service-resolver", "Name": name, "Failover": {"*": {"Datacenters": ["d"]}}, "Subsets": {it: {} for it in LETTERS[:128]}, "Meta": {it: "x" * 500 for it in LETTERS[:64]}}),
    "templates": lambda name: ("POST", "/v1/query", {"Name": name, "Template": {"Type": "name_prefix_match", "Regexp": "(a|b)*a(a|b){20}"}, "Service": {"Service": "a", "Tags": ["${match(1)}"] * 500}}),
}


def fill(shape, token):
    """The first refusal that is no rate limit."""
    while (got := agent.request(*shape(f"a{next(names)}-"), headers=header(token))).status in (200, 429):
        pass
    return got


for what, shape in SHAPES.items():
    agent, names = AclAgent(config=acl_config(), env=HEAP), itertools.count()
    token, other = agent.token(RULES), agent.token('key "b" { policy = "write" }')
    with ThreadPoolExecutor(8) as pool:
        refusals = list(pool.map(lambda _: fill(shape, token), range(8)))
    check(all(b"reached its quota" in it.body for it in refusals), f"{what}: the quota refuses the token", refusals)
    agent.stop(signal.SIGKILL)
    agent.start()
    check(until(lambda: agent.put("/v1/kv/b", "x", headers=header(other)).status == 200), f"{what}: another token writes after a restart")
    check("OutOfMemory" not in agent.output(), f"{what}: the memory suffices", agent.output()[-1500:])
    agent.stop()
done()
