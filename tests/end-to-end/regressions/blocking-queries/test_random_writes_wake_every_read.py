"""Random writes run against every blocking read. If a response changes, its index must rise, and a query must wake.

The reads come from docs/reference/openapi.json, which is generated from the routes.
"""

import http.client
import itertools
import json
import os
import random
import re
import select

import pytest

from harness.acl import ROOT
from harness.agents import Response
from harness.files import REPOSITORY
from harness.waiting import WAIT_SECONDS, wait_until

NODES, SERVICES, KEYS = ["a", "b"], ["web", "db"], ["k", "k/a", "k/b"]
GATEWAYS = ["ingress-gateway", "terminating-gateway"]
TOKEN_ID = "11111111-1111-1111-1111-111111111111"
PARAMETERS = {
    "node": NODES,
    "service": SERVICES,
    "gateway": GATEWAYS,
    "name": ["web"],
    "kind": ["service-defaults"],
    "state": ["any", "critical"],
    "key": ["k", "k/?recurse", "k?keys&separator=/"],
    **dict.fromkeys(["id", "accessor", "query"], [TOKEN_ID]),
}
QUERIES = {"/v1/connect/intentions/match": "?by=destination&name=web"}


def list_reads():
    for path, methods in json.loads((REPOSITORY / "docs/reference/openapi.json").read_text())["paths"].items():
        if re.search('["/]index"', json.dumps(methods.get("get", {}).get("parameters"))):
            names = re.findall(r"{(\w+)}", path)
            for values in itertools.product(*(PARAMETERS[it] for it in names)):
                yield path.format(**dict(zip(names, values, strict=True))) + QUERIES.get(path, "")


def choose_catalog_write(pick):
    node, instance, name = pick(NODES), pick(["s1", "s2", "s3"]), pick(SERVICES)
    proxy = {"Kind": "connect-proxy", "Service": pick(["p1", "p2"]), "Proxy": {"DestinationServiceName": name}}
    native = {"Service": name, "Connect": {"Native": pick([True, False])}}
    service = pick([native, native, proxy, proxy, *({"Kind": it, "Service": it} for it in GATEWAYS)])
    service = {"Service": {**service, "ID": instance, "Port": 80, "Tags": pick([[], ["v1"]])}}
    check = {"Name": pick(["c1", "c2"]), "ServiceID": pick(["", instance]), "Status": pick(["passing", "critical"])}
    host = {"Node": node, "Address": pick(["10.0.0.1"] * 9 + ["10.0.0.2"])}
    registration = ("PUT", "/v1/catalog/register", {**host, **pick([service, service, {"Check": check}])})
    removed = pick([{}, {"CheckID": check["Name"]}, *[{"ServiceID": instance}] * 4])
    return pick([registration, registration, ("PUT", "/v1/catalog/deregister", {"Node": node, **removed})])


def choose_config_write(pick):
    name, linked = pick(SERVICES), [{"Name": pick([*SERVICES, "*", "*"])}]
    entry = pick(
        [
            {"Kind": "service-defaults", "Name": name, "Meta": {"v": pick("12")}},
            {"Kind": "service-resolver", "Name": name, "ConnectTimeout": pick(["1s", "2s"])},
            {"Kind": "service-intentions", "Name": pick([name, "*"]), "Sources": [{**linked[0], "Action": "allow"}]},
            # /v1/exported-services does not follow the services that match a wildcard, which is documented.
            {
                "Kind": "exported-services",
                "Name": "default",
                "Services": [{"Name": name, "Consumers": [{"Peer": "p"}]}],
            },
            {
                "Kind": GATEWAYS[0],
                "Name": GATEWAYS[0],
                "Listeners": [{"Port": 80, "Protocol": "http", "Services": linked}],
            },
            {"Kind": GATEWAYS[1], "Name": GATEWAYS[1], "Services": linked},
        ]
    )
    return pick([("PUT", "/v1/config", entry)] * 3 + [("DELETE", f"/v1/config/{entry['Kind']}/{entry['Name']}", None)])


def choose_other_write(pick):
    return pick(
        [
            ("PUT", f"/v1/kv/{pick(KEYS)}", pick("12")),
            ("DELETE", f"/v1/kv/{pick(KEYS)}{pick(['', '?recurse'])}", None),
            ("PUT", "/v1/session/create", {"Node": pick(NODES), "NodeChecks": ["c1"]}),
            ("POST", "/v1/query", {"Name": pick(SERVICES), "Service": {"Service": "web"}}),
            ("PUT", pick(["/v1/acl/policy", "/v1/acl/role"]), {"Name": pick(SERVICES)}),
            ("PUT", "/v1/acl/token", {"AccessorID": TOKEN_ID}),
            ("DELETE", f"/v1/acl/token/{TOKEN_ID}", None),
        ]
    )


class Watch:
    """Keeps the latest response of one read, and a blocking query for the next response."""

    def __init__(self, agent, path):
        self.path = path
        self.reading, self.waiting = (http.client.HTTPConnection(agent.address, 8500, WAIT_SECONDS) for _ in range(2))
        self.response = self.read()
        self.block()

    def read(self):
        self.reading.request("GET", self.path, headers=ROOT)
        return Response(self.reading.getresponse())

    def block(self):
        self.waiting.close()
        query = f"{'&' if '?' in self.path else '?'}index={self.response.index}&wait=10m"
        self.waiting.request("GET", self.path + query, headers=ROOT)

    def has_woken(self, seconds):
        return bool(select.select([self.waiting.sock], [], [], seconds)[0])

    def find_fault(self):
        before, self.response = self.response, self.read()
        # A client cannot wait for an error to change. A missing key has status 404, but also has an index.
        if before.body != self.response.body and all(it.index and it.status != 403 for it in (before, self.response)):
            if self.response.index <= before.index:
                return f"the index went from {before.index} to {self.response.index}"
            if not self.has_woken(WAIT_SECONDS):
                return "the query did not wake"
        if self.response.index != before.index:
            self.block()
        return None


@pytest.mark.timeout(900)
@pytest.mark.parametrize("count", [150, pytest.param(2000, marks=pytest.mark.full(reason="many writes"))])
def test_random_writes_wake_every_read(acl_agent, count):
    pick = random.Random(count + int(os.environ.get("PRAETOR_SEED") or 0)).choice
    acl_agent.manage("PUT", "/v1/config", {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}})
    wait_until(lambda: acl_agent.get("/v1/connect/ca/roots").json.get("Roots"), "the CA is ready")
    watches = [Watch(acl_agent, it) for it in list_reads()]
    faults, accepted = {}, 0
    for _ in range(count):
        write = pick([choose_catalog_write] * 4 + [choose_config_write, choose_other_write])(pick)
        accepted += acl_agent.request(*write, headers=ROOT).status == 200
        for watch in watches:
            if watch.path not in faults and (fault := watch.find_fault()):
                faults[watch.path] = f"{watch.path}: {fault} after {write}"
    assert not faults, "\n".join(faults.values())
    assert len(watches) > 50 and accepted > count / 2, "the test has found the routes, and most writes are valid"
