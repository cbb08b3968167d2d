"""The hostile loads. A load's `prepare` gets the cluster, and returns functions that are each called in a loop on their own thread."""

import collections
import functools
import itertools
import os
import socket
import ssl
import struct
import threading
import time
import urllib.parse
from concurrent.futures import as_completed

from harness import pki
from harness.acl import READ_ALL
from harness.files import write_file
from harness.http2 import PREFACE, SETTINGS, encode_data, encode_frame, encode_message
from harness.protobuf import encode_field
from harness.waiting import run_in_background
from harness.xds import URLS, encode_node, encode_stream_headers
from overload.agents import Lost, assert_all_succeed, build_proxy, call, register
from overload.cluster import QuickEnvoy

Load = collections.namedtuple("Load", "prepare clean has_acls", defaults=[lambda cluster: None, True])
ADDRESSES = [f"127.9.1.{n}" for n in range(1, 17)]
CONNECTIONS = 190  # Of one address. The agent's default limit is 200.
RULES = READ_ALL + "".join(
    f'{kind}_prefix "a" {{ policy = "write" }}\n' for kind in ("key", "node", "service", "session", "query")
)
LETTERS = [f"{n:x}" for n in range(20000)]


def run(steps, accepted, rejected):
    """Repeats the steps forever, and counts their results in two shared values."""

    def repeat(step):
        while True:
            try:
                response = step()
            except OSError:
                response = Lost("")
            # A request that a token may not send, or whose response is never read, counts as accepted.
            is_rejected = response is not None and response.status not in (200, 403)
            (rejected if is_rejected else accepted).value += 1
            time.sleep(0.1 * is_rejected)

    for loop in as_completed([run_in_background(functools.partial(repeat, step)) for step in steps]):
        loop.result()


def connect(agent, port, source):
    connection = socket.socket()
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    connection.settimeout(20)
    connection.bind((source, 0))
    connection.connect((agent.address, port))
    return connection


def keep_sending(agent, source, build_request, port=8500):
    """Opens as many connections as the agent allows, and then replaces the oldest. Sends the request on each and reads nothing."""
    kept = collections.deque(maxlen=CONNECTIONS)

    def step():
        time.sleep(0.2 if len(kept) == CONNECTIONS else 0.02)
        kept.append(connect(agent, port, source))
        kept[-1].setblocking(False)
        kept[-1].send(build_request())

    return step


def let_anonymous_read(cluster):
    """Many clusters let the anonymous token read the catalog, for DNS. The service has 2 MB of notes."""
    cluster.leader.manage(
        "PUT",
        "/v1/acl/token/00000000-0000-0000-0000-000000000002",
        {"Policies": [{"ID": cluster.leader.create_policy(READ_ALL)["ID"]}]},
    )
    checks = [{"CheckID": "c", "ServiceID": "web", "Notes": "a" * 4000}]
    assert_all_succeed(lambda n: register(cluster.leader, f"web{n}", {"Service": "web"}, Checks=checks), range(500))


def costly_handshakes(cluster):
    key = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-521")
    chain = [
        pki.issue_certificate(f"link{n}", f"link{n}", pki.CA_EXTENSIONS, f"link{n - 1}" if n else None, key=key)
        for n in range(50)
    ]
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(write_file("chain.pem", "".join(reversed(chain))), "link49.key")

    def shake(port, source):
        with connect(cluster.leader, port, source) as plain:
            plain.sendall(b"\x03" * (port == pki.RPC_PORT))
            try:
                context.wrap_socket(plain).recv(1)
            except OSError:
                pass  # The agent does not trust the chain.

    return [
        functools.partial(shake, port, source) for source in ADDRESSES for port in (pki.RPC_PORT, pki.HTTPS_PORT) * 8
    ]


def unfinished_requests(cluster):
    request = b"POST /v1/acl/login HTTP/1.1\r\nHost: x\r\nContent-Length: 250000\r\n\r\n" + b" " * 249_000
    return [keep_sending(cluster.leader, it, lambda: request) for it in ADDRESSES]


def growing_bodies(cluster):
    body = '{"Node":"x","Address":"x","Checks":[' + ",".join(["{}"] * 15_000) + "]}"
    return [
        functools.partial(call, agent, "PUT", "/v1/catalog/register", body, {}, source)
        for source in ADDRESSES
        for agent in (cluster.leader, cluster.client) * 8
    ]


def waiting_queries(cluster):
    def build_request():
        return f"GET /v1/kv/{os.urandom(7500).hex()}?recurse&index=999999&wait=10m HTTP/1.1\r\nHost: x\r\n\r\n".encode()

    return [keep_sending(agent, it, build_request) for it in ADDRESSES for agent in (cluster.leader, cluster.client)]


def unread_responses(cluster):
    let_anonymous_read(cluster)
    request = b"GET /v1/health/state/any HTTP/1.1\r\nHost: x\r\n\r\n" * 3
    return [
        keep_sending(agent, it, lambda: request)
        for it, agent in zip(ADDRESSES, itertools.cycle((cluster.leader, cluster.follower, cluster.client)))
    ]


def costly_filters(cluster):
    let_anonymous_read(cluster)

    def build_path():
        return "/v1/health/state/any?filter=" + urllib.parse.quote(f"Notes matches `[ab]{{990}}c{os.urandom(4).hex()}`")

    return [
        lambda agent=agent, it=it: call(agent, "GET", build_path(), None, {}, it)
        for it in ADDRESSES
        for agent in (cluster.leader, cluster.client) * 2
    ]


def build_registration(name, checks=(), **service):
    return (
        "PUT",
        "/v1/catalog/register",
        {"Node": name, "Address": "10.0.0.1", "Service": {"Service": name, **service}, "Checks": checks},
    )


SHAPES = {
    "values": lambda name: ("PUT", f"/v1/kv/{name}", "x" * 500_000),
    "keys": lambda name: ("PUT", "/v1/txn", [{"KV": {"Verb": "set", "Key": f"{name}/{n}"}} for n in range(128)]),
    "tags": lambda name: build_registration(name, Tags=LETTERS),
    "checks": lambda name: build_registration(name, [{"CheckID": it, "ServiceID": name} for it in LETTERS[:500]]),
    "settings": lambda name: build_registration(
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


def build_writers(cluster, request_of, count=8):
    """Sends request_of(0), request_of(1), ... with one token, which may write the names that begin with `a`."""
    token, numbers = cluster.create_token_header(RULES), itertools.count()
    return [lambda: call(cluster.leader, *request_of(next(numbers)), token, ADDRESSES[0])] * count


def delete_records(cluster):
    agent = cluster.leader

    def list_own(path, field):
        return [it for it in agent.manage("GET", path) if it[field].startswith("a")]

    assert_all_succeed(lambda _: call(agent, "DELETE", "/v1/kv/a?recurse"), [0])
    assert_all_succeed(
        lambda it: call(agent, "PUT", "/v1/catalog/deregister", {"Node": it["Node"]}),
        list_own("/v1/catalog/nodes", "Node"),
    )
    assert_all_succeed(lambda it: call(agent, "DELETE", f"/v1/query/{it['ID']}"), list_own("/v1/query", "Name"))
    for kind in "service-router", "service-splitter", "service-resolver":
        assert_all_succeed(
            lambda it: call(agent, "DELETE", f"/v1/config/{kind}/{it['Name']}"), list_own(f"/v1/config/{kind}", "Name")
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

    def build_splits(level):
        return [{"Weight": 50, "Service": f"a{level}-{side}"} for side in (0, 1)]

    return build_writers(
        cluster,
        lambda n: (
            "PUT",
            "/v1/config",
            {"Kind": "service-splitter", "Name": f"a{n // 2 % 120 + 1}-{n % 2}", "Splits": build_splits(n // 2 % 120)},
        ),
    )


def build_large_router(version):
    """The router is just below the size limit of a discovery chain."""
    routes = [{"Match": {"HTTP": {"PathPrefix": f"/{version}/{n}/" + "p" * 200}}} for n in range(1400)]
    return "PUT", "/v1/config", {"Kind": "service-router", "Name": "a", "Routes": routes}


def encode_xds_requests(proxy, token, window):
    """Returns the bytes with which a proxy on the node `a` asks for its clusters, its listeners and the routes to `a`."""
    node = encode_node(proxy, "a")
    wanted = [
        encode_field(2, URLS["routes"]) + encode_field(3, "a"),
        encode_field(2, URLS["clusters"]),
        encode_field(2, URLS["listeners"]),
    ]
    return (
        PREFACE
        + encode_frame(SETTINGS, 0, 0, struct.pack(">HI", 4, window))
        + encode_stream_headers(token["X-Consul-Token"])
        + b"".join(encode_data(encode_message(node + it)) for it in wanted)
    )


def prepare_callers(cluster):
    open_mesh(cluster)
    token = cluster.create_token_header(RULES)
    assert_all_succeed(lambda n: call(cluster.leader, *build_large_router(n), token), [0])
    assert_all_succeed(lambda n: register(cluster.leader, "a", build_proxy(f"a{n}", ["a"])), range(200))
    return token


def largest_entry(cluster):
    token = prepare_callers(cluster)

    def follow():
        for n in range(200):
            QuickEnvoy(cluster.leader, f"a{n}-proxy", "a", token["X-Consul-Token"], source=ADDRESSES[n % 16])
        threading.Event().wait()

    return [follow, *build_writers(cluster, build_large_router, count=2)]


def service_names(cluster):
    open_mesh(cluster)

    def build_service(n):
        return build_proxy(f"a{n // 2 % 10_000}") if n % 2 else {"Service": f"a{n // 2 % 10_000}"}

    assert_all_succeed(lambda n: register(cluster.leader, f"a{n}", None), range(400))
    return build_writers(
        cluster,
        lambda n: (
            "PUT",
            "/v1/txn",
            [
                {
                    "Service": {
                        "Verb": "set",
                        "Node": f"a{n % 400}",
                        "Service": {"ID": f"{it}", **build_service(50 * n + it)},
                    }
                }
                for it in range(50)
            ],
        ),
    )


def unread_streams(cluster):
    token, numbers = prepare_callers(cluster), itertools.count()

    def build_request():
        return encode_xds_requests(f"a{next(numbers) % 200}-proxy", token, window=0)

    return [keep_sending(cluster.leader, it, build_request, port=8502) for it in ADDRESSES] + build_writers(
        cluster, build_large_router, count=1
    )


LOADS = {
    f"anonymous/{it.__name__}": Load(it)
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
    f"token/{it.__name__}": Load(it, delete_records)
    for it in (nested_splitters, largest_entry, service_names, unread_streams)
}
LOADS |= {
    f"{group}/{name}": Load(
        lambda cluster, shape=shape: build_writers(cluster, lambda n: shape(f"a{n}-")),
        delete_records,
        has_acls=group == "token",
    )
    for group in ("token", "no_acls")
    for name, shape in SHAPES.items()
}
