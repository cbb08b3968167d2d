"""What only the built-in proxy has: upgrades, its pages and its log, refusals, several sidecars, and the HTTP API as its source."""

from traffic import *


def listeners(t, address):
    return t.sh("ss", "-Hltn", f"src {address[0]}:{address[1]}").count("\n")


def stopped(t, process):
    del t.processes[process]
    return process.wait(t.options.wait)


@scenario
def upgrade_refuses_nothing(t):
    "A new process takes the ports over, whether it starts before the signal or after it. No request fails, and an open connection goes on."
    agent = t.agent()
    agent.config("service-defaults", "api", Protocol="http")
    api = agent.service("api")
    agent.native("store", tcp=echo)
    web = agent.service("web", ["api", "store"])
    t.reaches(web.to("api"), "api")
    sock, flow = t.until(web.to("store").echoing, "an echo comes"), Flow(web.to("api"))

    def flows():
        goal = flow.total + 30
        t.until(lambda: flow.total > goal, "30 more requests are made")

    old = api.process
    api.start()
    t.until(lambda: listeners(t, api.public), "both of api's proxies listen", 2)
    old.terminate()
    t.equal(stopped(t, old), 0, "the exit code of api's first proxy")
    flows()
    old = web.process
    old.terminate()
    flows()
    web.start()
    t.until(
        lambda: (
            t.text("web-sidecar-dc1.log").count("Another process listens") >= 2 and listeners(t, web.to("api").address)
        ),
        "web's first proxy has left the port",
        1,
    )
    flows()
    t.check(echoes(sock), "the connection from before goes on")
    sock.close()
    t.equal(stopped(t, old), 0, "the exit code of web's first proxy")
    flows()
    t.equal(set(flow.stop()), {"api"}, "outcomes")


@scenario
def drain_has_an_end(t):
    "A request in progress is answered. A connection that outlasts -drain-time is closed."
    agent = t.agent()
    agent.config("service-defaults", "api", Protocol="http")
    api = agent.native("api")
    agent.native("store", tcp=echo)
    web = agent.service("web", ["api", "store"], start=False)
    web.start(["-sidecar-for", "web", "-drain-time", "6s"])
    t.reaches(web.to("api"), "api")
    sock, job = (
        t.until(web.to("store").echoing, "an echo comes"),
        background(web.to("api").get, "/slow", {"x-delay": 3}),
    )
    t.until(lambda: api.backend.seen("/slow"), "a request is in progress")
    web.process.terminate()
    t.equal(
        (job.result().outcome, stopped(t, web.process), ended(sock, 1)),
        ("api", 0, True),
        "the answer, the exit code, and the end of the connection",
    )


@scenario
def drain_serves_new_callers(t):
    "SIGHUP does nothing. Late in a drain, a new connection has time for its request. The admin pages go to the process that takes over."
    agent = t.agent()
    agent.config("service-defaults", "api", Protocol="http")
    agent.native("api")
    agent.native("store", tcp=echo)
    web = agent.service("web", ["api", "store"], start=False)
    web.start(["-sidecar-for", "web", "-drain-time", "5m", "-metrics-bind", "127.0.0.1:7000"])
    old, port, pages = web.process, web.to("api"), Target(("127.0.0.1", 7000))
    t.reaches(port, "api")
    old.send_signal(signal.SIGHUP)
    sock, idle = t.until(web.to("store").echoing, "an echo comes after SIGHUP"), port.connect()
    t.equal(exchange(idle, request_bytes()).outcome, "api", "a connection that is then idle")
    old.terminate()
    t.check(ended(idle, t.options.wait), "the drain closes it")
    with port.connect() as late:
        time.sleep(0.2)
        t.equal(exchange(late, request_bytes()).outcome, "api", "a request that follows its connection after a pause")
    t.equal(pages.get("/ready").status, 503, "readiness in the drain")
    web.start(old.args[3:9])
    t.until(lambda: pages.count(20, "/ready"), "only the new process answers", {None: 20})
    t.check(echoes(sock), "the old one still runs")


@scenario
def output_that_is_full(t):
    "With a full pipe as its output, the proxy answers, follows its configuration, and ends at a signal."
    agent = t.agent()
    agent.protocol("http", AccessLogs={"Enabled": True})
    api = agent.service("api", start=False)
    os.mkfifo(t.path("api-sidecar-dc1.log"))
    os.open(t.path("api-sidecar-dc1.log"), os.O_RDONLY | os.O_NONBLOCK)
    api.start()
    web = api.called_by("web")
    t.reaches(web, "api")
    t.equal(web.count(40, "/" + "a" * 5000), {"api": 40}, "requests whose lines fill the pipe")
    t.equal(web.who("/", {"content-length": "x"}), 400, "a request whose refusal is logged")
    agent.intentions("api", {"web": "deny"})
    t.reaches(web, 403)
    api.process.terminate()
    t.equal(stopped(t, api.process), 0, "the exit code")


@scenario
def pages_and_causes(t):
    "Readiness, the configuration without secrets, and metrics. Each refusal has its cause in the log, and a repeated one only once."
    agent = t.agent()
    agent.protocol("http")
    agent.intentions("api", {"thief": "deny"})
    agent.config("service-resolver", "api", Subsets={"v2": {"Filter": "v2 in Service.Tags"}})
    agent.routes(
        "api",
        ({"PathPrefix": "/v2"}, {"ServiceSubset": "v2"}),
        ({"PathPrefix": "/"}, {"RequestHeaders": {"Set": {"authorization": "hunter2"}}}),
    )
    api, bank = agent.service("api"), agent.native("bank")
    web = agent.service("web", ["api", "bank"])
    t.reaches(web.to("api"), "api")
    bank.backend.tls = context(True, agent.leaf("mallory"), agent.roots())
    t.equal(
        [api.called_by("thief").count(5), web.to("api").count(5, "/v2"), web.to("bank").count(2)],
        [{403: 5}, {503: 5}, {503: 2}],
        "refusals",
    )
    for log, cause in [
        ("api", "denied by intention thief => api"),
        ("web", "no healthy instance of subset v2 of service api"),
        ("web", f"the upstream presented {agent.spiffe('mallory')} instead of {agent.spiffe('bank')}"),
    ]:
        t.until(lambda: t.text(f"{log}-sidecar-dc1.log").count(cause) in (1, 2), f"the log of {log} says: {cause}")
    admin = lambda service: Target(("127.0.0.1", int(service.process.args[-1].split(":")[1])), host="localhost")
    t.equal(admin(web).get("/ready").status, 200, "readiness")
    page = admin(web).get("/config").body.decode()
    t.check(
        len(json.loads(page)["web-sidecar-proxy"]["Listener"]) == 3
        and "PRIVATE KEY" not in page
        and "hunter2" not in page,
        "the configuration has three listeners and no secret",
    )
    t.equal(admin(web).get("/config", host="evil.test").status, 403, "the same under a foreign name")
    line = 'praetor_proxy_requests_total{direction="inbound",source="thief",destination="api",status="403",outcome="denied"} 5\n'
    t.until(lambda: line in admin(api).get("/metrics").body.decode(), "the metrics count the denied requests")
    Target(api.public).who()
    line = 'praetor_proxy_connections_total{direction="inbound",source="",destination="api",outcome="failed"} 1\n'
    t.until(lambda: line in admin(api).get("/metrics").body.decode(), "and a caller without TLS, as inbound")


@scenario
def refuses_what_it_lacks(t):
    "A listener with a Lua filter is refused by name and closed, with its connections. It is back when the filter is gone."
    agent = t.agent()
    agent.protocol("http")
    api = agent.service("api")
    web = api.called_by("web")
    t.reaches(web, "api")
    sock = web.connect()
    t.equal(exchange(sock, request_bytes()).outcome, "api", "a connection from before")
    script = {"ProxyType": "connect-proxy", "Listener": "inbound", "Script": "function envoy_on_request(r) end"}
    agent.config(
        "service-defaults",
        "api",
        Protocol="http",
        EnvoyExtensions=[{"Name": "builtin/lua", "Required": True, "Arguments": script}],
    )
    t.reaches(web, 0)
    t.check(ended(sock, 5), "the connection from before is closed")
    t.until(
        lambda: "lua.v3.Lua is not implemented" in json.dumps(agent.api("GET", "/v1/praetor/proxies")),
        "the agent has the reason",
    )
    agent.config("service-defaults", "api", Protocol="http")
    t.reaches(web, "api")


@scenario
def deny_ends_open_traffic(t):
    "A new deny ends a caller's open request and no other. A service that turns from tcp to http closes the connections that its permissions cannot see."
    agent = t.agent()
    api = agent.service("api")
    web = api.called_by("web")
    t.reaches(web, "api")
    sock = web.connect()
    t.equal(exchange(sock, request_bytes()).outcome, "api", "a tcp connection")
    agent.config("service-defaults", "api", Protocol="http", LocalRequestTimeoutMs=100000)
    t.check(ended(sock, t.options.wait), "it is closed when the protocol changes")
    go = threading.Event()
    api.backend.answer = lambda request: go.wait(100) and 200
    jobs = {path: background(web.get, path, timeout=100) for path in ("/admin", "/open")}
    t.until(lambda: api.backend.seen("/admin") and api.backend.seen("/open"), "two requests are in progress")
    agent.intentions("api", {"web": [deny(PathPrefix="/admin")]})
    t.equal(jobs["/admin"].result(t.options.wait).status, 403, "the denied one")
    go.set()
    t.equal(jobs["/open"].result().outcome, "api", "the other one")


@scenario
def several_sidecars(t):
    "One process is two sidecars, each with its own token and identity."
    agent = t.agent(acl=True)
    agent.intentions("api", {"web": "allow"})
    agent.service("api")
    web, shop = (agent.service(name, ["api"], start=False) for name in ("web", "shop"))
    agent.proxy(
        "both",
        [
            word
            for it in (web, shop)
            for word in ("-sidecar-for", it.id, "-sidecar-token-file", f"{it.id}={t.write(it.id + '.token', it.token)}")
        ],
    )
    t.reaches(web.to("api"), "api")
    t.until(shop.to("api").connect, "shop's port is open")
    t.equal(shop.to("api").count(3), {0: 3}, "shop, which has no intention")


@scenario
def without_grpc_port(t):
    "With the agent's gRPC port off, sidecars follow the HTTP API: intentions, instances, prepared queries and their own registration."
    t.options.xds = False
    agent = t.agent(acl=True, ports={"grpc": -1, "grpc_tls": -1})
    agent.intentions("api", {"web": "allow"})
    api, web = agent.service("api", id="a"), agent.service("web", ["api"])
    t.reaches(web.to("api"), "a")
    t.equal(api.called_by("shop").who(), 0, "a caller without an intention")
    agent.service("api", id="b")
    t.reaches(web.to("api"), {"a", "b"})
    api.health("critical")
    t.reaches(web.to("api"), "b")
    agent.api("POST", "/v1/query", {"Name": "any", "Service": {"Service": "api"}})
    agent.api("PUT", "/v1/acl/policy", {"Name": "queries", "Rules": 'query_prefix "" { policy = "read" }'})
    too_long = {"DestinationName": "shop", "LocalBindSocketPath": "/" + "a" * 200}
    web.register(["api", {"DestinationType": "prepared_query", "DestinationName": "any"}, too_long])
    t.reaches(web.to("any"), "b")
    t.until(
        lambda: "Rejected shop:/aaa" in t.text("web-sidecar-dc1.log"),
        "an upstream with an invalid address is refused alone",
    )
    agent.intentions("api", {"*": "allow", "web": "deny"})
    t.reaches(web.to("api"), 0)
    t.reaches(api.called_by("shop"), "a")
    t.check("without xDS" in t.text("web-sidecar-dc1.log"), "the log says what is missing")
    check = {"Config": {"GrpcService": {"Target": {"URI": "127.0.0.1:9191"}}}}
    agent.config(
        "service-defaults", "api", EnvoyExtensions=[{"Name": "builtin/ext-authz", "Required": True, "Arguments": check}]
    )
    t.reaches(
        api.called_by("shop"), 0, what="a service whose external authorization cannot be enforced gets no traffic"
    )
    t.until(lambda: "builtin/ext-authz" in t.text("a-sidecar-dc1.log"), "the log says why")


@scenario
def without_registration(t):
    "-service with -upstream, and with -listen and -register, which the last process of an upgrade undoes at its end."
    agent = t.agent(watches=[{"type": "connect_roots", "args": ["sh", "-c", "cat >watched.json"]}])
    t.until(lambda: agent.domain in t.text("watched.json"), "a watch reads the roots with the same client")
    Backend("db", ("127.0.0.1", 7001))
    db = agent.proxy(
        "db", ["-service", "db", "-listen", "10.77.1.200:7443", "-service-addr", "127.0.0.1:7001", "-register"]
    )
    agent.proxy("web", ["-service", "web", "-upstream", "db:7002"])
    port = Target(("127.0.0.1", 7002))
    t.reaches(port, "db")
    first = agent.api("GET", "/v1/agent/services")
    old, db = db, t.spawn("db", db.args)
    t.until(lambda: agent.api("GET", "/v1/agent/services") != first, "a second process has registered")
    old.terminate()
    t.equal(
        (stopped(t, old), list(agent.api("GET", "/v1/agent/services"))),
        (0, ["db-proxy"]),
        "the first one's exit code, and the services that it leaves",
    )
    agent.intentions("db", {"web": "deny"})
    t.reaches(port, 0)
    db.terminate()
    t.equal(
        (stopped(t, db), agent.api("GET", "/v1/agent/services")),
        (0, {}),
        "the exit code, and the services that are left",
    )


@scenario(seconds=240)
def observed_connections(t):
    "The topology counts a connection while it is open and only once, also of a caller that nothing declares. The counts outlast the agent."
    agent = t.agent(lasting=True)
    agent.intentions("store", {"job": "deny"})
    store = agent.service("store", tcp=echo)

    def counts():
        edges = agent.api("GET", "/v1/praetor/mesh/topology")["Edges"]
        return {
            (it["Source"], kind): hits["Count"]
            for it in edges
            for kind in ("Allowed", "Denied")
            if (hits := it.get("Traffic", {}).get(kind))
        }

    sock = t.until(store.called_by("web").echoing, "an echo comes")
    t.until(counts, "the open connection is counted", {("web", "Allowed"): 1})
    sock.close()
    t.check(ended(store.called_by("job").connect(), 20), "job is denied")
    both = {("web", "Allowed"): 1, ("job", "Denied"): 1}
    t.until(counts, "the denial is counted", both)
    t.end(agent.process)
    agent.start()
    t.until(counts, "the restarted agent has the counts", both)
