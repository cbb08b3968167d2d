"""What only the built-in proxy has: upgrades, its pages and its log, rejections, several sidecars, and the HTTP API as its source."""

import json
import os
import signal
import threading
import time
from functools import partial
from pathlib import Path

import pytest

from harness.files import write_file
from harness.waiting import run_in_background
from traffic.agents import deny
from traffic.commands import run_command
from traffic.wire import Backend, Flow, Target, build_tls_context, closes_within, echo, echoes, encode_request, exchange


def count_listeners(address):
    return run_command("ss", "-Hltn", f"src {address[0]}:{address[1]}").count("\n")


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_upgrade_refuses_nothing(mesh):
    """A new process takes the ports over, whether it starts before the signal or after it.

    No request fails, and an open connection keeps working.
    """
    agent = mesh.start_agent()
    agent.write_config("service-defaults", "api", Protocol="http")
    api = agent.add_service("api")
    agent.add_native("store", tcp=echo)
    web = agent.add_service("web", ["api", "store"])
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    sock = mesh.wait_until(web.get_upstream("store").try_echo, "a connection echoes")
    flow = Flow(web.get_upstream("api"))

    def wait_for_requests():
        goal = flow.total + 30
        mesh.wait_until(lambda: flow.total > goal, "30 more requests are made")

    old = api.process
    api.start()
    mesh.wait_for_value(lambda: count_listeners(api.public), 2, "both of api's proxies listen")
    old.popen.terminate()
    assert mesh.wait_for_exit(old) == 0, "api's first proxy exits with 0"
    wait_for_requests()
    old = web.process
    old.popen.terminate()
    wait_for_requests()
    web.start()
    mesh.wait_for_value(
        lambda: (
            web.process.read_log().count("Another process listens") >= 2
            and count_listeners(web.get_upstream("api").address)
        ),
        1,
        "web's first proxy has left the port",
    )
    wait_for_requests()
    assert echoes(sock), "the earlier connection still works"
    sock.close()
    assert mesh.wait_for_exit(old) == 0, "web's first proxy exits with 0"
    wait_for_requests()
    assert set(flow.stop()) == {"api"}, "no request fails"


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_drain_has_an_end(mesh):
    """A request in progress gets a response. A connection that outlasts -drain-time is closed."""
    agent = mesh.start_agent()
    agent.write_config("service-defaults", "api", Protocol="http")
    api = agent.add_native("api")
    agent.add_native("store", tcp=echo)
    web = agent.add_service("web", ["api", "store"], start=False)
    web.start(["-sidecar-for", "web", "-drain-time", "6s"])
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    sock = mesh.wait_until(web.get_upstream("store").try_echo, "a connection echoes")
    job = run_in_background(partial(web.get_upstream("api").get, "/slow", {"x-delay": 3}))
    mesh.wait_until(lambda: api.backend.find_requests("/slow"), "a request is in progress")
    web.process.popen.terminate()
    assert (job.result().outcome, mesh.wait_for_exit(web.process), closes_within(sock, 1)) == ("api", 0, True), (
        "the request succeeds, the proxy exits with 0, and the open connection is closed"
    )


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_drain_serves_new_callers(mesh):
    """SIGHUP does nothing.

    Late in a drain, a new connection has time for its request. The admin pages go to the process that takes over.
    """
    agent = mesh.start_agent()
    agent.write_config("service-defaults", "api", Protocol="http")
    agent.add_native("api")
    agent.add_native("store", tcp=echo)
    web = agent.add_service("web", ["api", "store"], start=False)
    web.start(["-sidecar-for", "web", "-drain-time", "5m", "-metrics-bind", "127.0.0.1:7000"])
    old, port, pages = web.process, web.get_upstream("api"), Target(("127.0.0.1", 7000))
    mesh.wait_for_outcome(port, "api")
    old.popen.send_signal(signal.SIGHUP)
    sock = mesh.wait_until(web.get_upstream("store").try_echo, "a connection echoes after SIGHUP")
    idle = port.connect()
    assert exchange(idle, encode_request()).outcome == "api", "a request succeeds before the drain"
    old.popen.terminate()
    assert closes_within(idle, mesh.wait_seconds), "the drain closes the idle connection"
    with port.connect() as late:
        time.sleep(0.2)
        assert exchange(late, encode_request()).outcome == "api", (
            "a request succeeds shortly after its connection has opened"
        )
    assert pages.get("/ready").status == 503, "a draining proxy is not ready"
    web.start(old.command[3:9])
    mesh.wait_for_value(lambda: pages.count(20, "/ready"), {None: 20}, "only the new process serves /ready")
    assert echoes(sock), "the old process still serves its connection"


def test_drain_serves_a_connection_whose_handshake_is_slow(mesh):
    """Bug: the handshake counted as idle time, so the proxy closed the connection without reading its request."""
    agent = mesh.start_agent()
    agent.write_config("service-defaults", "api", Protocol="http")
    api = agent.add_service("api")
    web = api.call_as("web")
    mesh.wait_for_outcome(web, "api")
    with Target(api.public).connect() as slow, web.connect() as idle:
        assert exchange(idle, encode_request()).outcome == "api", "a request succeeds before the drain"
        api.process.popen.terminate()
        assert closes_within(idle, mesh.wait_seconds), "the drain closes the idle connection"
        with web.options["tls"].wrap_socket(slow) as secured:
            assert exchange(secured, encode_request()).outcome == "api", (
                "the first request after the handshake succeeds"
            )
    assert mesh.wait_for_exit(api.process) == 0


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_output_that_is_full(mesh):
    """With a full pipe as its output, the proxy responds, follows its configuration, and exits on a signal."""
    agent = mesh.start_agent()
    agent.set_protocol("http", AccessLogs={"Enabled": True})
    api = agent.add_service("api", start=False)
    os.mkfifo("output.pipe")
    os.open("output.pipe", os.O_RDONLY | os.O_NONBLOCK)
    api.start(log="output.pipe")
    web = api.call_as("web")
    mesh.wait_for_outcome(web, "api")
    assert web.count(40, "/" + "a" * 5000) == {"api": 40}, "requests succeed while their log lines fill the pipe"
    assert web.fetch_outcome("/", {"content-length": "x"}) == 400, (
        "a malformed request is rejected although the rejection cannot be logged"
    )
    agent.set_intentions("api", {"web": "deny"})
    mesh.wait_for_outcome(web, 403)
    api.process.popen.terminate()
    assert mesh.wait_for_exit(api.process) == 0, "the proxy exits with 0"


def test_pages_and_causes(mesh):
    """The admin port shows readiness, metrics, and the configuration without secrets.

    The log gives the cause of each rejection, without repeating it.
    """
    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.set_intentions("api", {"thief": "deny"})
    agent.write_config("service-resolver", "api", Subsets={"v2": {"Filter": "v2 in Service.Tags"}})
    agent.set_routes(
        "api",
        ({"PathPrefix": "/v2"}, {"ServiceSubset": "v2"}),
        ({"PathPrefix": "/"}, {"RequestHeaders": {"Set": {"authorization": "hunter2"}}}),
    )
    api = agent.add_service("api")
    bank = agent.add_native("bank")
    web = agent.add_service("web", ["api", "bank"])
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    bank.backend.tls = build_tls_context(True, agent.save_leaf("mallory"), agent.save_roots())
    assert [
        api.call_as("thief").count(5),
        web.get_upstream("api").count(5, "/v2"),
        web.get_upstream("bank").count(2),
    ] == [{403: 5}, {503: 5}, {503: 2}], "the denied client, the empty subset and the wrong certificate cause errors"
    for log, cause in [
        ("api", "denied by intention thief => api"),
        ("web", "no healthy instance of subset v2 of service api"),
        (
            "web",
            f"the upstream presented {agent.build_spiffe_id('mallory')} instead of {agent.build_spiffe_id('bank')}",
        ),
    ]:
        mesh.wait_until(
            lambda: Path(f"{log}-sidecar-dc1.log").read_text().count(cause) in (1, 2), f"the log of {log} says: {cause}"
        )

    def get_admin_port(service):
        return Target(("127.0.0.1", int(service.process.command[-1].split(":")[1])), host="localhost")

    assert get_admin_port(web).get("/ready").status == 200, "the proxy is ready"
    page = get_admin_port(web).get("/config").body.decode()
    assert (
        len(json.loads(page)["web-sidecar-proxy"]["Listener"]) == 3
        and "PRIVATE KEY" not in page
        and "hunter2" not in page
    ), "the configuration has three listeners and no secret"
    assert get_admin_port(web).get("/config", host="evil.test").status == 403, (
        "the admin port rejects a foreign host name"
    )
    line = 'praetor_proxy_requests_total{direction="inbound",source="thief",destination="api",status="403",outcome="denied"} 5\n'
    mesh.wait_until(
        lambda: line in get_admin_port(api).get("/metrics").body.decode(), "the metrics count the denied requests"
    )
    Target(api.public).fetch_outcome()
    line = 'praetor_proxy_connections_total{direction="inbound",source="",destination="api",outcome="failed"} 1\n'
    mesh.wait_until(
        lambda: line in get_admin_port(api).get("/metrics").body.decode(),
        "the metrics count a client without TLS as a failed inbound connection",
    )


def test_rejects_what_it_lacks(mesh):
    """A listener with a Lua filter is rejected by name and closed, with its connections.

    It is back when the filter is gone.
    """
    agent = mesh.start_agent()
    agent.set_protocol("http")
    api = agent.add_service("api")
    web = api.call_as("web")
    mesh.wait_for_outcome(web, "api")
    sock = web.connect()
    assert exchange(sock, encode_request()).outcome == "api", "a connection works before the filter is added"
    script = {"ProxyType": "connect-proxy", "Listener": "inbound", "Script": "function envoy_on_request(r) end"}
    agent.write_config(
        "service-defaults",
        "api",
        Protocol="http",
        EnvoyExtensions=[{"Name": "builtin/lua", "Required": True, "Arguments": script}],
    )
    mesh.wait_for_outcome(web, 0)
    assert closes_within(sock, 5), "the connection from before is closed"
    mesh.wait_until(
        lambda: "lua.v3.Lua is not implemented" in json.dumps(agent.manage("GET", "/v1/praetor/proxies")),
        "the agent reports why the proxy rejected the listener",
    )
    agent.write_config("service-defaults", "api", Protocol="http")
    mesh.wait_for_outcome(web, "api")


def test_deny_ends_open_traffic(mesh):
    """A new deny intention cancels only the open requests that it matches.

    A change from TCP to HTTP closes the connections that permissions cannot inspect.
    """
    agent = mesh.start_agent()
    api = agent.add_service("api")
    web = api.call_as("web")
    mesh.wait_for_outcome(web, "api")
    sock = web.connect()
    assert exchange(sock, encode_request()).outcome == "api", "a TCP connection works"
    agent.write_config("service-defaults", "api", Protocol="http", LocalRequestTimeoutMs=100000)
    assert closes_within(sock, mesh.wait_seconds), "the connection is closed when the protocol changes"
    go = threading.Event()
    api.backend.respond = lambda request: go.wait() and 200
    jobs = {path: run_in_background(partial(web.get, path, timeout=100)) for path in ("/admin", "/open")}
    mesh.wait_until(
        lambda: api.backend.find_requests("/admin") and api.backend.find_requests("/open"),
        "two requests are in progress",
    )
    agent.set_intentions("api", {"web": [deny(PathPrefix="/admin")]})
    assert jobs["/admin"].result(mesh.wait_seconds).status == 403, "the denied request gets status 403"
    go.set()
    assert jobs["/open"].result().outcome == "api", "the allowed request succeeds"


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
def test_several_sidecars(mesh):
    """One process is two sidecars, each with its own token and identity."""
    agent = mesh.start_agent(acl=True)
    agent.set_intentions("api", {"web": "allow"})
    agent.add_service("api")
    web, shop = (agent.add_service(name, ["api"], start=False) for name in ("web", "shop"))
    agent.start_proxy(
        "both",
        [
            word
            for it in (web, shop)
            for word in (
                "-sidecar-for",
                it.id,
                "-sidecar-token-file",
                f"{it.id}={write_file(it.id + '.token', it.token)}",
            )
        ],
    )
    mesh.wait_for_outcome(web.get_upstream("api"), "api")
    mesh.wait_until(shop.get_upstream("api").connect, "shop's port is open")
    assert shop.get_upstream("api").count(3) == {0: 3}, "shop is denied without an intention"


def test_without_grpc_port(mesh):
    """With the agent's gRPC port off, sidecars follow the HTTP API: intentions, instances, prepared queries and their
    own registration.
    """
    agent = mesh.start_agent(acl=True, ports={"grpc": -1, "grpc_tls": -1})
    agent.set_intentions("api", {"web": "allow"})
    api = agent.add_service("api", id="a")
    web = agent.add_service("web", ["api"])
    mesh.wait_for_outcome(web.get_upstream("api"), "a")
    assert api.call_as("shop").fetch_outcome() == 0, "a client without an intention is denied"
    agent.add_service("api", id="b")
    mesh.wait_for_outcome(web.get_upstream("api"), {"a", "b"})
    api.set_health("critical")
    mesh.wait_for_outcome(web.get_upstream("api"), "b")
    agent.manage("POST", "/v1/query", {"Name": "any", "Service": {"Service": "api"}})
    agent.manage("PUT", "/v1/acl/policy", {"Name": "queries", "Rules": 'query_prefix "" { policy = "read" }'})
    too_long = {"DestinationName": "shop", "LocalBindSocketPath": "/" + "a" * 200}
    web.register(["api", {"DestinationType": "prepared_query", "DestinationName": "any"}, too_long])
    mesh.wait_for_outcome(web.get_upstream("any"), "b")
    mesh.wait_until(
        lambda: "Rejected shop:/aaa" in web.process.read_log(), "an upstream with an invalid address is rejected alone"
    )
    agent.set_intentions("api", {"*": "allow", "web": "deny"})
    mesh.wait_for_outcome(web.get_upstream("api"), 0)
    mesh.wait_for_outcome(api.call_as("shop"), "a")
    assert "without xDS" in web.process.read_log(), "the log says that the proxy runs without xDS"
    check = {"Config": {"GrpcService": {"Target": {"URI": "127.0.0.1:9191"}}}}
    agent.write_config(
        "service-defaults", "api", EnvoyExtensions=[{"Name": "builtin/ext-authz", "Required": True, "Arguments": check}]
    )
    mesh.wait_for_outcome(
        api.call_as("shop"), 0, what="a service whose external authorization cannot be enforced gets no traffic"
    )
    mesh.wait_until(lambda: "builtin/ext-authz" in api.process.read_log(), "the log names the extension")


def test_without_registration(mesh):
    """-service works with -upstream, and with -listen and -register.

    Only the last process of an upgrade deregisters the proxy.
    """
    agent = mesh.start_agent(watches=[{"type": "connect_roots", "args": ["sh", "-c", "cat >watched.json"]}])
    mesh.wait_until(
        lambda: agent.domain in Path("watched.json").read_text(), "a watch reads the roots with the same client"
    )
    Backend("db", ("127.0.0.1", 7001))
    db = agent.start_proxy(
        "db", ["-service", "db", "-listen", "10.77.1.200:7443", "-service-addr", "127.0.0.1:7001", "-register"]
    )
    agent.start_proxy("web", ["-service", "web", "-upstream", "db:7002"])
    port = Target(("127.0.0.1", 7002))
    mesh.wait_for_outcome(port, "db")
    first = agent.manage("GET", "/v1/agent/services")
    old = db
    db = mesh.start_process("db", db.command)
    mesh.wait_until(lambda: agent.manage("GET", "/v1/agent/services") != first, "a second process has registered")
    old.popen.terminate()
    assert (mesh.wait_for_exit(old), list(agent.manage("GET", "/v1/agent/services"))) == (0, ["db-proxy"]), (
        "the first process exits with 0, and keeps the registration"
    )
    agent.set_intentions("db", {"web": "deny"})
    mesh.wait_for_outcome(port, 0)
    db.popen.terminate()
    assert (mesh.wait_for_exit(db), agent.manage("GET", "/v1/agent/services")) == (0, {}), (
        "the last process exits with 0, and deregisters the proxy"
    )


@pytest.mark.full(reason="CI has time for only a sample of the scenarios")
@pytest.mark.timeout(420, func_only=True)
def test_observed_connections(mesh):
    """The topology counts a connection while it is open and only once, also of a client that nothing declares.

    The counts outlast the agent.
    """
    agent = mesh.start_agent(persistent=True)
    agent.set_intentions("store", {"job": "deny"})
    store = agent.add_service("store", tcp=echo)

    def read_counts():
        edges = agent.manage("GET", "/v1/praetor/mesh/topology")["Edges"]
        return {
            (it["Source"], kind): hits["Count"]
            for it in edges
            for kind in ("Allowed", "Denied")
            if (hits := it.get("Traffic", {}).get(kind))
        }

    sock = mesh.wait_until(store.call_as("web").try_echo, "a connection echoes")
    mesh.wait_for_value(read_counts, {("web", "Allowed"): 1}, "the open connection is counted")
    sock.close()
    assert closes_within(store.call_as("job").connect(), 20), "job is denied"
    both = {("web", "Allowed"): 1, ("job", "Denied"): 1}
    mesh.wait_for_value(read_counts, both, "the denial is counted")
    mesh.kill(agent)
    agent.start()
    mesh.wait_for_value(read_counts, both, "the restarted agent has the counts")
