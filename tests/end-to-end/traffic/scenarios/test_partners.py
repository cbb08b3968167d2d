"""Programs of others on the path. `eng/setup.sh proxy-partners` installs them."""

from traffic import *


@scenario(needs=["consul"])
def partner_consul_proxy(t):
    "Consul's own `connect proxy` calls ours and is called by it, for tcp and for http. It offers h2 by ALPN, whatever it then sends."
    agent = t.agent()
    agent.config("service-defaults", "shop", Protocol="http")
    agent.service("api"), agent.service("shop")
    old = agent.service("old", ["api", "shop"], start=False)
    t.spawn("old", ["consul", "connect", "proxy", "-sidecar-for", "old", "-http-addr", f"{agent.ip}:8500"])
    (
        t.reaches(old.to("api"), "api"),
        t.reaches(old.to("shop"), "shop"),
        t.reaches(agent.service("web", ["old"]).to("old"), "old"),
    )
    agent.intentions("*", {"*": "deny"})
    t.reaches(old.to("api"), 0), t.reaches(old.to("shop"), 403)


@scenario(needs=["consul"])
def partner_consul_agent(t):
    "Under Consul's own agent without a gRPC port, our sidecar calls Consul's and is called by it, and intentions hold."
    t.spawn("agent", ["consul", "agent", "-dev", "-grpc-port", "-1", "-log-level", "info"])
    t.until(
        lambda: b"RootCert" in Target(("127.0.0.1", 8500)).get("/v1/connect/ca/roots").body,
        "the agent has a CA",
        times=2,
    )
    for n, (name, other, program) in enumerate([("ours", "theirs", t.options.binary), ("theirs", "ours", "consul")]):
        Backend(name, ("127.0.0.1", 7001 + n))
        sidecar = {
            "checks": [{"ttl": "1h", "status": "passing"}],
            "proxy": {"upstreams": [{"destination_name": other, "local_bind_port": 9001 + n}]},
        }
        t.sh(
            "consul",
            "services",
            "register",
            t.write(
                f"{name}.json",
                json.dumps({"service": {"name": name, "port": 7001 + n, "connect": {"sidecar_service": sidecar}}}),
            ),
        )
        t.spawn(name, [program, "connect", "proxy", "-sidecar-for", name])
    t.reaches(Target(("127.0.0.1", 9001)), "theirs"), t.reaches(Target(("127.0.0.1", 9002)), "ours")
    t.sh("consul", "intention", "create", "-deny", "theirs", "ours")
    t.reaches(Target(("127.0.0.1", 9002)), 0)


@scenario(needs=["traefik"])
def partner_traefik(t):
    "Traefik reaches a sidecar with its own leaf, and is the application behind one."
    agent = t.agent()
    agent.protocol("http")
    agent.service("api", Tags=["traefik.enable=true"]), agent.service("edge", proxy={"LocalServicePort": 7001})
    t.spawn(
        "traefik",
        ["traefik", "--entrypoints.web.address=:7001", "--global.checknewversion=false"]
        + [
            f"--providers.consulcatalog.{it}"
            for it in (
                f"endpoint.address={agent.ip}:8500",
                "exposedbydefault=false",
                "connectaware",
                "connectbydefault",
                "refreshinterval=1s",
            )
        ],
    )
    t.reaches(Target(("127.0.0.1", 7001), host="api"), "api")
    t.reaches(agent.service("web", ["edge"]).to("edge").but(host="api"), "api")
    agent.intentions("api", {"traefik": "deny"})
    t.reaches(Target(("127.0.0.1", 7001), host="api"), 403)


@scenario(needs=["grpcurl", "h2load", "chromium"])
def partner_clients(t):
    "Go's gRPC client and nghttp2 call the agent's gRPC port through two sidecars, and a browser loads its web UI."
    agent = t.agent()
    (
        agent.config("service-defaults", "rpc", Protocol="grpc"),
        agent.config("service-defaults", "console", Protocol="http"),
    )
    for name, port in {"rpc": 8502, "console": 8500}.items():
        agent.service(name, proxy={"LocalServiceAddress": agent.ip, "LocalServicePort": port})
    web = agent.service("web", ["rpc", "console"])
    t.until(lambda: web.to("console").get("/v1/status/leader").status, "the API answers", 200)
    rpc, console = (f"127.0.0.1:{web.to(name).address[1]}" for name in ("rpc", "console"))
    protos = os.path.join(os.path.dirname(wire.__file__), "../../../src/Praetor.Grpc/Protos")

    def call(method, *flags):
        command = [
            "grpcurl",
            "-plaintext",
            "-import-path",
            protos,
            "-proto",
            "connectca.proto",
            *flags,
            rpc,
            f"hashicorp.consul.connectca.ConnectCAService/{method}",
        ]
        return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout

    t.until(lambda: agent.domain in call("WatchRoots", "-max-time", "3"), "a stream of roots arrives")
    t.check("InvalidArgument" in (answer := call("Sign", "-d", "{}")), "an error keeps its status", answer)
    for options in (["--h1"], ["-m", "10"]):  # the agent takes 200 connections of one client
        t.check(
            "2000 succeeded"
            in (report := t.sh("h2load", "-n", "2000", "-c", "10", *options, f"http://{console}/v1/status/leader")),
            f"h2load {options}",
            report[-300:],
        )
    page = t.sh(
        "chromium",
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-background-networking",
        f"--user-data-dir={t.path('profile')}",
        "--timeout=15000",
        "--dump-dom",
        f"http://{console}/ui/",
    )
    t.check("<nav" in page, "the browser shows the web UI", page[-200:])


@scenario(needs=["Aspire.Dashboard"], seconds=240)
def partner_aspire_dashboard(t):
    "A trace through two sidecars arrives at a real OTLP receiver, from one sidecar over HTTP and from the other over gRPC. A sidecar sends its last spans when it exits."
    t.spawn(
        "dashboard",
        [
            "env",
            f"HOME={t.folder}",
            "ASPNETCORE_URLS=http://127.0.0.1:18888",
            "ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL=http://127.0.0.1:4317",
            "ASPIRE_DASHBOARD_OTLP_HTTP_ENDPOINT_URL=http://127.0.0.1:4318",
            "DASHBOARD__FRONTEND__AUTHMODE=Unsecured",
            "DASHBOARD__OTLP__AUTHMODE=ApiKey",
            "DASHBOARD__OTLP__PRIMARYAPIKEY=secret",
            "DASHBOARD__API__ENABLED=true",
            "DASHBOARD__API__AUTHMODE=Unsecured",
            "Aspire.Dashboard",
        ],
    )
    dashboard = Target(("127.0.0.1", 18888), host="localhost")
    t.until(lambda: dashboard.get("/api/telemetry/traces").status, "the dashboard runs", 200, times=3)
    agent = t.agent()
    agent.protocol("http")
    api, web = agent.service("api", start=False), agent.service("web", ["api"], start=False)
    for service, port, protocol in ((web, 4318, "http/protobuf"), (api, 4317, "grpc")):
        service.process = t.spawn(
            service.name,
            [
                "env",
                f"OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:{port}",
                f"OTEL_EXPORTER_OTLP_PROTOCOL={protocol}",
                "OTEL_EXPORTER_OTLP_HEADERS=x-otlp-api-key=secret",
                "OTEL_TRACES_SAMPLER=parentbased_traceidratio",
                "OTEL_TRACES_SAMPLER_ARG=0",
                "OTEL_RESOURCE_ATTRIBUTES=team=shop",
                t.options.binary,
                "connect",
                "proxy",
                "-sidecar-for",
                service.name,
                "-http-addr",
                f"{agent.ip}:8500",
            ],
        )
    t.reaches(web.to("api"), "api")

    def spans():
        """All spans by their parent's ID, each with the attributes of its resource."""
        found = json.loads(dashboard.get("/api/telemetry/traces").body)["data"].get("resourceSpans") or []
        return {
            span.get("parentSpanId"): {
                **span,
                **{it["key"]: it["value"].get("stringValue") for it in group["resource"]["attributes"]},
            }
            for group in found
            for scope in group["scopeSpans"]
            for span in scope["spans"]
        }

    def chain(parent):
        known = spans()
        while parent in known:
            yield known[parent]
            parent = known[parent]["spanId"]

    SERVER, CLIENT, trace, parent = 2, 3, "ab" * 16, "cd" * 8
    t.equal(
        web.to("api").who("/traced", {"traceparent": f"00-{trace}-{parent}-01"}),
        "api",
        "a request with a sampled parent",
    )
    t.until(
        lambda: [(it["service.name"], it["kind"], it["traceId"], it["team"]) for it in chain(parent)],
        "each span is the parent of the next",
        [(name, kind, trace, "shop") for name in ("web", "api") for kind in (SERVER, CLIENT)],
    )
    t.equal(
        api.backend.seen("/traced")[0].headers.get("traceparent"),
        f"00-{trace}-{list(chain(parent))[-1]['spanId']}-01",
        "the parent that the application gets",
    )
    t.equal(len(spans()), 4, "spans in all, because the earlier requests were not sampled")
    web.to("api").get("/last", {"traceparent": f"00-{'12' * 16}-{'34' * 8}-01"})
    for service in (web, api):
        del t.processes[service.process]
        service.process.terminate()
    t.equal([service.process.wait(t.options.wait) for service in (web, api)], [0, 0], "the exit codes")
    t.until(lambda: len(list(chain("34" * 8))), "the spans of the last request have arrived", 4)
