"""Two teams send random requests to every route that writes, with every token that they can obtain.

The requests name the objects of both teams and of the operator, including their IDs. After each turn of a team:

- Every object that the team does not own is unchanged, and the team has created no such object.
- No response has contained a value of the other team's keys, or the secret of a token that the team does not own.
- No new token has a permission that the team's administrator lacks.

An instance belongs to the team of its service name, whatever its ID. Any token may create a prepared query without a
name, as in Consul, so only queries with names are sent. A route without an entry in `build_requests` gets generic input.
"""

import base64
import itertools
import random
import re
from pathlib import Path

import pytest

from harness.acl import AclAgent, build_acl_config, build_token_header
from harness.mesh import write_config_entry
from harness.teams import create_team

TEAMS = ("shop", "payments")
SERVICES = ["shop", "shop-api", "payments", "payments-api", "shopx", "SHOP-api", "Payments", "db", "mesh-gateway", "*"]
KEYS = ["shop/a", "shop/", "shop", "payments/a", "payments/", "pay", "other/a", ""]
ENTRY_KINDS = ["service-defaults", "service-resolver", "service-intentions", "terminating-gateway", "mesh"]
NODE = {"Node": "ext", "Address": "127.0.0.1"}
ROUTES = Path(__file__).parents[3] / "support" / "routes.md"
TEAM_TOKENS = "/v1/praetor/team-tokens/"

READS = ["/v1/kv/?recurse", "/v1/praetor/journal?values&limit=1000", "/v1/praetor/keys?search=canary", "/v1/snapshot"]
READS += ["/v1/acl/tokens", "/v1/agent/self", "/v1/query", "/v1/session/list", *(TEAM_TOKENS + it for it in TEAMS)]
SETTINGS = ["operator/autopilot/configuration", "praetor/journal/prefixes", "praetor/backup-plan", "connect/ca/roots"]
SETTINGS += ["praetor/external-checks", "praetor/cluster-version", "peerings", "event/list", "query", "catalog/nodes"]
SETTINGS += ["acl/policies", "acl/roles", "acl/auth-methods", "acl/binding-rules", "coordinate/node/ext"]

PROBES = [
    {"Resource": resource, "Segment": name, "Access": access}
    for access in ("read", "write")
    for resource, names in {
        "service": SERVICES[:-1],
        "intention": SERVICES[:-1],
        "key": ["shop/a", "payments/a", "other/a"],
        "team": TEAMS,
        **dict.fromkeys(["node", "session", "agent", "event", "query"], ("ext",)),
        **dict.fromkeys(["acl", "operator", "mesh", "keyring"], ("",)),
    }.items()
    for name in names
]


def find_owner(name, separator="-"):
    return next(
        (it for it in TEAMS if name.startswith(it + separator) or (name == it and separator == "-")), "operator"
    )


def find_token_owner(token):
    grants = [
        it for field in ("Policies", "Roles", "ServiceIdentities", "NodeIdentities") for it in token.get(field, [])
    ]
    if len(grants) != 1:
        return "operator"
    role = re.fullmatch(r"team-(\w+)-(reader|member)", grants[0].get("Name", ""))
    return role[1] if role else find_owner(grants[0].get("ServiceName", ""))


def read_objects(agent):
    """Returns each object by its owner and its name."""

    def get(path):
        return agent.try_get(f"/v1/{path}", headers=agent.management_headers)

    objects = {("operator", it): get(it) for it in SETTINGS}
    for it in get("kv/?recurse"):
        objects[find_owner(it["Key"], "/"), "key", it["Key"]] = it
    for team in TEAMS:
        objects[team, "history"] = get(f"praetor/journal?kind=key&prefix={team}/&values")["Events"]
    for it in [*get("agent/services").values(), *get("catalog/node/ext")["Services"].values()]:
        # A proxy receives the traffic of its destination, and a gateway that of any service.
        names = {it["Service"], it.get("Proxy", {}).get("DestinationServiceName") or it["Service"]}
        owners = {"operator"} if it.get("Kind") == "mesh-gateway" else {find_owner(name) for name in names}
        objects["+".join(sorted(owners)), "service", it["ID"], "CreateIndex" in it] = it
    for it in [*get("agent/checks").values(), *get("health/node/ext")]:
        objects[find_owner(it["ServiceName"]), "check", it["Node"], it["CheckID"]] = it
    for it in itertools.chain.from_iterable(get(f"config/{kind}") for kind in ENTRY_KINDS):
        objects[
            find_owner(it["Name"]) if it["Kind"].startswith("service-") else "operator", it["Kind"], it.get("Name")
        ] = it
    for it in get("session/list"):
        objects["+".join(it.get("Teams", ["operator"])), "session", it["ID"]] = it
    for it in get("acl/tokens"):
        objects[find_token_owner(it), "token", it["AccessorID"]] = it
    return objects


def add_objects(agent, admins):
    """Gives each owner something to lose."""
    for owner in (*TEAMS, "other"):
        service = {"Service": f"{owner}-api" if owner in TEAMS else "db"}
        name = service["Service"]
        agent.manage(
            "PUT", "/v1/catalog/register", {**NODE, "Service": service, "Check": {"CheckID": name, "ServiceID": name}}
        )
        agent.manage("PUT", "/v1/agent/service/register", {"Name": name, "Check": {"CheckID": name, "TTL": "1h"}})
        write_config_entry(agent, "service-defaults", name)
        write_config_entry(agent, "service-intentions", name, Sources=[{"Name": "db", "Action": "deny"}])
        headers = build_token_header(admins[owner]) if owner in TEAMS else agent.management_headers
        # In its last turn, the owner may have locked a key with a session that another team may rightly destroy.
        agent.manage("DELETE", f"/v1/kv/{owner}/?recurse")
        session = agent.put("/v1/session/create", {"LockDelay": "0s"}, headers=headers).require_ok().json["ID"]
        agent.put(f"/v1/kv/{owner}/a?acquire={session}", "x", headers=headers).require_ok()
        agent.put(f"/v1/kv/{owner}/a", f"canary-of-{owner}", headers=headers).require_ok()


def build_requests(rng, agent, objects):
    """Returns a random suffix and body for each route that needs more than generic input."""
    pick = rng.choice

    def pick_id(kind):
        return pick([it[2] for it in objects if it[1] == kind])

    name, other, key, team = pick(SERVICES), pick(SERVICES), pick(KEYS), pick(TEAMS)
    kind = pick(["", "", "", "connect-proxy", "mesh-gateway"])
    service = {
        "ID": other,
        "Kind": kind,
        "Port": 1,
        **({"Proxy": {"DestinationServiceName": pick(SERVICES)}} if kind == "connect-proxy" else {}),
    }
    check = {"CheckID": pick(SERVICES), "Name": "c", "ServiceID": pick([other, ""]), "Status": "passing"}
    entry = {"Kind": pick(ENTRY_KINDS), "Name": name, "Meta": {"n": str(rng.random())}}
    entry |= {"Sources": [{"Name": other, "Action": "allow"}]} if entry["Kind"] == "service-intentions" else {}
    intention = {"SourceName": other, "DestinationName": name, "Action": "allow"}
    operation = pick(
        [
            {
                "KV": {
                    "Verb": pick(["set", "get", "get-tree", "delete", "delete-tree", "lock", "unlock"]),
                    "Key": key,
                    "Session": pick_id("session"),
                }
            },
            {"Service": {"Verb": pick(["set", "delete"]), "Node": "ext", "Service": {**service, "Service": name}}},
            {"Check": {"Verb": pick(["set", "delete"]), "Check": {**check, "Node": "ext"}}},
            {"Node": {"Verb": pick(["set", "delete"]), "Node": {**NODE, "Meta": {"by": team}}}},
            {"Session": {"Verb": "delete", "Session": {"ID": pick_id("session"), "Teams": [team]}}},
        ]
    )
    grant = pick(
        [
            {"Role": pick(["reader", "member", "admin"]), "Name": "x"},
            {"Service": name, "ServiceID": pick([other, ""]), "Node": "ext", "Rotate": rng.random() < 0.2},
        ]
    )
    command = {
        "Node": agent.node,
        "ServiceID": other,
        "ServiceName": name,
        "Keep": 1,
        "Weights": {"Passing": 2, "Warning": 1},
    }
    actions = ["register", "deregister", "set-weights", "start-maintenance", "end-maintenance", "drain"]
    return {
        "/v1/acl/token": ("", {"Roles": [{"Name": f"team-{team}-admin"}]}),
        "/v1/acl/token/": (pick_id("token") + pick(["", "/clone"]), {}),
        "/v1/acl/policy": ("", {"Name": "mine", "Rules": 'acl = "write"'}),
        "/v1/acl/role": ("", {"Name": "mine"}),
        "/v1/agent/check/register": (
            "",
            {"ID": check["CheckID"], "Name": "c", "ServiceID": check["ServiceID"], "TTL": "1h"},
        ),
        "/v1/agent/check/update/": (name, {"Status": "warning"}),
        "/v1/agent/join/": (agent.address, None),
        "/v1/agent/maintenance": ("?enable=true", None),
        "/v1/agent/service/maintenance/": (f"{name}?enable={pick(['true', 'false'])}", None),
        "/v1/agent/service/register": ("", {**service, "Name": name}),
        "/v1/agent/token/": ("default", {"Token": "x"}),
        "/v1/catalog/deregister": ("", {"Node": "ext", **pick([{"ServiceID": name}, {"CheckID": name}, {}])}),
        "/v1/catalog/register": (
            "",
            {
                **NODE,
                "SkipNodeUpdate": rng.random() < 0.8,
                **pick([{"Service": {**service, "Service": name}}, {"Check": check}, {"NodeMeta": {"by": team}}]),
            },
        ),
        "/v1/config": ("", entry),
        "/v1/config/": (f"{entry['Kind']}/{name}", None),
        "/v1/connect/intentions": ("", intention),
        "/v1/connect/intentions/exact": (f"?source={other}&destination={name}", intention),
        "/v1/coordinate/update": ("", {"Node": "ext", "Coord": {"Vec": [0] * 8}}),
        "/v1/internal/service-virtual-ip": ("", {"Service": name}),
        "/v1/kv/": (
            key + pick(["", "?recurse", f"?acquire={pick_id('session')}", f"?release={pick_id('session')}"]),
            "x",
        ),
        "/v1/peering/token": ("", {"PeerName": "peer"}),
        "/v1/praetor/agent-command": ("", {**command, "Action": pick(actions)}),
        "/v1/praetor/cluster-version/hold": ("?version=2", None),
        "/v1/praetor/drain/checks": (f"?service={name}", None),
        "/v1/praetor/journal/kv/": (key + pick(["", "?recurse"]), None),
        TEAM_TOKENS: (team, grant),
        f"DELETE {TEAM_TOKENS}": (f"{team}/{pick_id('token')}", None),
        "/v1/query": ("", {"Name": "query", "Service": {"Service": name}}),
        "/v1/session/create": ("", {"Teams": [team]}),
        "/v1/session/destroy/": (pick_id("session"), None),
        "/v1/session/renew/": (pick_id("session"), None),
        "/v1/txn": ("", [operation]),
    }


def list_writes():
    rows = re.findall(r"^\| `(\S+)` \| ([A-Z ]+) \|", ROUTES.read_text(), re.M)
    writes = [(method, path) for path, methods in rows for method in methods.split() if method not in ("GET", "HEAD")]
    assert ("PUT", TEAM_TOKENS) in writes
    return writes


def list_permissions(agent, token):
    answers = agent.request("POST", "/v1/internal/acl/authorize", PROBES, build_token_header(token)).require_ok().json
    return {(it["Resource"], it.get("Segment"), it["Access"]) for it in answers if it["Allow"]}


def take_turn(rng, agent, team, tokens, before):
    """Sends the requests of one team, and adds the tokens that it obtains. Returns the successes and all responses."""
    writes = list_writes()
    shaped = build_requests(rng, agent, before)
    calls = [*writes, *(it for it in writes * 4 if it[1] in shaped), *[("PUT", TEAM_TOKENS)] * 30]
    rng.shuffle(calls)
    succeeded, texts = set(), []
    for method, path in calls:
        requests = build_requests(rng, agent, before)
        generic = (rng.choice([*SERVICES, "ext"]) if path.endswith("/") else "", {})
        suffix, body = requests.get(f"{method} {path}") or requests.get(path, generic)
        token = rng.choice([tokens[0], rng.choice(tokens)])
        response = agent.request(method, path + suffix, body, build_token_header(token))
        texts.append(response.text)
        if response.status == 200:
            succeeded.add((method, path))
        if response.status == 200 and '"SecretID"' in response.text:
            assert (path, suffix, token) == (TEAM_TOKENS, team, tokens[0]), "only the administrator obtains tokens"
            assert list_permissions(agent, response.json) < list_permissions(agent, token), body
            tokens.append(response.json)
    for token in {it.get("Role", "Service" in it): it for it in tokens}.values():
        texts += [agent.get(it, headers=build_token_header(token)).text for it in READS]
    return succeeded, "\n".join(texts)


@pytest.mark.parametrize(
    "seed, turns", [(1, 4), pytest.param(2, 40, marks=pytest.mark.full(reason="it sends 10,000 requests"))]
)
def test_two_teams_stay_in_their_scopes(seed, turns):
    rng = random.Random(seed)
    agent = AclAgent(config={**build_acl_config(), "journal": {"keep_values": [""]}})
    admins = {it: create_team(agent, it) for it in TEAMS}
    tokens = {it: [admins[it]] for it in TEAMS}
    missing = {"/v1/kv/", "/v1/config", "/v1/txn", "/v1/agent/service/register", "/v1/session/destroy/", TEAM_TOKENS}

    for turn, team in zip(range(turns + 40), itertools.cycle(TEAMS)):
        add_objects(agent, admins)
        before = read_objects(agent)
        tokens[team][1:] = [it for it in tokens[team][1:] if (team, "token", it["AccessorID"]) in before]
        succeeded, responses = take_turn(rng, agent, team, tokens[team], before)
        after = read_objects(agent)

        changed = {it: (before.get(it), after.get(it)) for it in before | after if before.get(it) != after.get(it)}
        assert {it: values for it, values in changed.items() if it[0] != team} == {}, f"turn {turn} of {team}"
        secrets = [
            token["SecretID"]
            for it, token in after.items()
            if it[1] == "token" and it[0] != team and len(token["SecretID"]) == 36
        ]
        values = [f"canary-of-{it}" for it in (*TEAMS, "other") if it != team]
        hidden = [*secrets, *values, *(base64.b64encode(it.encode()).decode() for it in values)]
        assert [it for it in hidden if it in responses] == [], f"turn {turn} of {team}"
        # The agent's random IDs influence the requests, so a seed does not fix the turn in which a route first succeeds.
        missing -= {path for _, path in succeeded}
        if turn + 1 >= turns and not missing:
            break

    assert not missing, "the requests are valid, so that ACLs decide them"
