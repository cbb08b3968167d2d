"""The hostile loads. A load's `prepare` gets the cluster, and returns functions that are each called in a loop on their own thread."""

import itertools
import multiprocessing
import ssl
import urllib.parse

from harness import *

Load = collections.namedtuple("Load", "prepare clean has_acls", defaults=[lambda cluster: None, True])
ADDRESSES = [f"127.9.1.{n}" for n in range(1, 17)]
CONNECTIONS = 190  # Of one address. The agent's default limit is 200.
RULES = READ_ALL + "".join(
    f'{kind}_prefix "a" {{ policy = "write" }}\n' for kind in ("key", "node", "service", "session", "query")
)
LETTERS = [f"{n:x}" for n in range(20000)]
accepted, rejected = multiprocessing.RawValue("l"), multiprocessing.RawValue("l")


def run(steps):
    def repeat(step):
        while True:
            try:
                got = step()
            except OSError:
                got = Lost("")
            # A request that a token may not send, or whose response is never read, counts as accepted.
            is_rejected = got is not None and got.status not in (200, 403)
            (rejected if is_rejected else accepted).value += 1
            time.sleep(0.1 * is_rejected)

    for join in [background(lambda step=step: repeat(step)) for step in steps]:
        join()


def connect(agent, port, source):
    connection = socket.socket()
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    connection.settimeout(20)
    connection.bind((source, 0))
    connection.connect((agent.host, port))
    return connection


def keeps_sending(agent, source, request, port=8500):
    """Opens as many connections as the agent allows, and then replaces the oldest. Sends the request on each and reads nothing."""
    kept = collections.deque(maxlen=CONNECTIONS)

    def step():
        time.sleep(0.2 if len(kept) == CONNECTIONS else 0.02)
        kept.append(connect(agent, port, source))
        kept[-1].setblocking(False)
        kept[-1].send(request())

    return step


def let_anonymous_read(cluster):
    """Many clusters let the anonymous token read the catalog, for DNS. The service has 2 MB of notes."""
    cluster.leader.manage(
        "PUT",
        "/v1/acl/token/00000000-0000-0000-0000-000000000002",
        {"Policies": [{"ID": cluster.leader.policy(READ_ALL)["ID"]}]},
    )
    checks = [{"CheckID": "c", "ServiceID": "web", "Notes": "a" * 4000}]
    all_succeed(lambda n: register(cluster.leader, f"web{n}", {"Service": "web"}, Checks=checks), range(500))


def costly_handshakes(cluster):
    key = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-521")
    chain = [
        pki.issue(f"link{n}", f"link{n}", pki.AUTHORITY, f"link{n - 1}" if n else None, key=key) for n in range(50)
    ]
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(write(f"{pki.PKI}/chain.pem", "".join(reversed(chain))), f"{pki.PKI}/link49.key")

    def shake(port, source):
        with connect(cluster.leader, port, source) as plain:
            plain.sendall(b"\x03" * (port == pki.RPC))
            try:
                context.wrap_socket(plain).recv(1)
            except OSError:
                pass  # The agent does not trust the chain.

    return [functools.partial(shake, port, source) for source in ADDRESSES for port in (pki.RPC, pki.HTTPS) * 8]


def unfinished_requests(cluster):
    request = b"POST /v1/acl/login HTTP/1.1\r\nHost: x\r\nContent-Length: 250000\r\n\r\n" + b" " * 249_000
    return [keeps_sending(cluster.leader, it, lambda: request) for it in ADDRESSES]


def growing_bodies(cluster):
    body = '{"Node":"x","Address":"x","Checks":[' + ",".join(["{}"] * 15_000) + "]}"
    return [
        functools.partial(call, agent, "PUT", "/v1/catalog/register", body, {}, source)
        for source in ADDRESSES
        for agent in (cluster.leader, cluster.client) * 8
    ]


def waiting_queries(cluster):
    request = lambda: (
        f"GET /v1/kv/{os.urandom(7500).hex()}?recurse&index=999999&wait=10m HTTP/1.1\r\nHost: x\r\n\r\n".encode()
    )
    return [keeps_sending(agent, it, request) for it in ADDRESSES for agent in (cluster.leader, cluster.client)]


def unread_responses(cluster):
    let_anonymous_read(cluster)
    request = b"GET /v1/health/state/any HTTP/1.1\r\nHost: x\r\n\r\n" * 3
    return [
        keeps_sending(agent, it, lambda: request)
        for it, agent in zip(ADDRESSES, itertools.cycle((cluster.leader, cluster.follower, cluster.client)))
    ]


def costly_filters(cluster):
    let_anonymous_read(cluster)
    path = lambda: (
        "/v1/health/state/any?filter=" + urllib.parse.quote(f"Notes matches `[ab]{{990}}c{os.urandom(4).hex()}`")
    )
    return [
        lambda agent=agent, it=it: call(agent, "GET", path(), None, {}, it)
        for it in ADDRESSES
        for agent in (cluster.leader, cluster.client) * 2
    ]


def instance(name, checks=(), **service):
    return (
        "PUT",
        "/v1/catalog/register",
        {"Node": name, "Address": "10.0.0.1", "Service": {"Service": name, **service}, "Checks": checks},
    )


SHAPES = {
    "values": lambda name: ("PUT", f"/v1/kv/{name}", "x" * 500_000),
    "keys": lambda name: ("PUT", "/v1/txn", [{"KV": {"Verb": "set", "Key": f"{name}/{n}"}} for n in range(128)]),
    "tags": lambda name: instance(name, Tags=LETTERS),
    "checks": lambda name: instance(name, [{"CheckID": it, "ServiceID": name} for it in LETTERS[:500]]),
    "settings": lambda name: instance(
        name,
        Kind="connect-proxy",
        Port=1,
        Proxy={"DestinationServiceName": "a", "Config": {"a": [{it: [1]} for it in LETTERS[:3000]]}},
    ),
    "entries": lambda name: (
        "PUT",
        "/v1/config",
        {
            "Kind": "service-resolver",
            "Name": name,
            "Failover": {"*": {"Datacenters": ["d"]}},
            "Subsets": {it: {} for it in LETTERS[:128]},
            "Meta": {it: "x" * 500 for it in LETTERS[:64]},
        },
    ),
    "templates": lambda name: (
        "POST",
        "/v1/query",
        {
            "Name": name,
            "Template": {"Type": "name_prefix_match", "Regexp": "(a|b)*a(a|b){20}"},
            "Service": {"Service": "a", "Tags": ["${match(1)}"] * 500},
        },
    ),
}


def writers(cluster, request_of, count=8):
    """Sends request_of(0), request_of(1), ... with one token, which may write the names that begin with `a`."""
    token, numbers = cluster.token(RULES), itertools.count()
    return [lambda: call(cluster.leader, *request_of(next(numbers)), token, ADDRESSES[0])] * count


def delete_records(cluster):
    agent = cluster.leader
    own = lambda path, field: [it for it in agent.manage("GET", path) if it[field].startswith("a")]
    all_succeed(lambda _: call(agent, "DELETE", "/v1/kv/a?recurse"), [0])
    all_succeed(
        lambda it: call(agent, "PUT", "/v1/catalog/deregister", {"Node": it["Node"]}), own("/v1/catalog/nodes", "Node")
    )
    all_succeed(lambda it: call(agent, "DELETE", f"/v1/query/{it['ID']}"), own("/v1/query", "Name"))
    for kind in "service-router", "service-splitter", "service-resolver":
        all_succeed(
            lambda it: call(agent, "DELETE", f"/v1/config/{kind}/{it['Name']}"), own(f"/v1/config/{kind}", "Name")
        )


def open_mesh(cluster):
    cluster.leader.manage(
        "PUT", "/v1/config", {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}
    )
    cluster.leader.manage(
        "PUT", "/v1/config", {"Kind": "service-intentions", "Name": "*", "Sources": [{"Name": "*", "Action": "allow"}]}
    )


def nested_splitters(cluster):
    """Each level splits to both services of the level below, which doubles the splits."""
    open_mesh(cluster)
    splits = lambda level: [{"Weight": 50, "Service": f"a{level}-{side}"} for side in (0, 1)]
    return writers(
        cluster,
        lambda n: (
            "PUT",
            "/v1/config",
            {"Kind": "service-splitter", "Name": f"a{n // 2 % 120 + 1}-{n % 2}", "Splits": splits(n // 2 % 120)},
        ),
    )


def large_router(version):
    """Just below the size limit of a discovery chain."""
    routes = [{"Match": {"HTTP": {"PathPrefix": f"/{version}/{n}/" + "p" * 200}}} for n in range(1400)]
    return "PUT", "/v1/config", {"Kind": "service-router", "Name": "a", "Routes": routes}


def xds_requests(proxy, token, window):
    """The bytes with which a proxy on the node `a` asks for its clusters, its listeners and the routes to `a`."""
    node = text_field(
        1,
        text_field(1, proxy)
        + text_field(3, text_field(1, text_field(1, "node_name") + text_field(2, text_field(3, "a")))),
    )
    head = {
        ":method": "POST",
        ":scheme": "http",
        ":authority": "x",
        "content-type": "application/grpc",
        "x-consul-token": token["X-Consul-Token"],
        ":path": "/envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources",
    }
    wanted = [
        text_field(2, URLS["routes"]) + text_field(3, "a"),
        text_field(2, URLS["clusters"]),
        text_field(2, URLS["listeners"]),
    ]
    return (
        PREFACE
        + frame(SETTINGS, 0, 0, struct.pack(">HI", 4, window))
        + headers(dict(sorted(head.items())))
        + b"".join(data(message(node + it)) for it in wanted)
    )


def prepare_callers(cluster):
    open_mesh(cluster)
    token = cluster.token(RULES)
    all_succeed(lambda n: call(cluster.leader, *large_router(n), token), [0])
    all_succeed(lambda n: register(cluster.leader, "a", proxy_of(f"a{n}", ["a"])), range(200))
    return token


def largest_entry(cluster):
    token = prepare_callers(cluster)

    def follow():
        for n in range(200):
            QuickEnvoy(cluster.leader, f"a{n}-proxy", "a", token["X-Consul-Token"], source=ADDRESSES[n % 16])
        threading.Event().wait()

    return [follow, *writers(cluster, large_router, count=2)]


def service_names(cluster):
    open_mesh(cluster)
    service = lambda n: proxy_of(f"a{n // 2 % 10_000}") if n % 2 else {"Service": f"a{n // 2 % 10_000}"}
    all_succeed(lambda n: register(cluster.leader, f"a{n}", None), range(400))
    return writers(
        cluster,
        lambda n: (
            "PUT",
            "/v1/txn",
            [
                {"Service": {"Verb": "set", "Node": f"a{n % 400}", "Service": {"ID": f"{it}", **service(50 * n + it)}}}
                for it in range(50)
            ],
        ),
    )


def unread_streams(cluster):
    token, numbers = prepare_callers(cluster), itertools.count()
    request = lambda: xds_requests(f"a{next(numbers) % 200}-proxy", token, window=0)
    return [keeps_sending(cluster.leader, it, request, port=8502) for it in ADDRESSES] + writers(
        cluster, large_router, count=1
    )


def name_of(prepare):
    return prepare.__name__.replace("_", "-")


LOADS = {
    f"anonymous/{name_of(it)}": Load(it)
    for it in (
        costly_handshakes,
        unfinished_requests,
        growing_bodies,
        waiting_queries,
        unread_responses,
        costly_filters,
    )
}
LOADS |= {
    f"token/{name_of(it)}": Load(it, delete_records)
    for it in (nested_splitters, largest_entry, service_names, unread_streams)
}
LOADS |= {
    f"{group}/{name}": Load(
        lambda cluster, shape=shape: writers(cluster, lambda n: shape(f"a{n}-")),
        delete_records,
        has_acls=group == "token",
    )
    for group in ("token", "no-acls")
    for name, shape in SHAPES.items()
}
