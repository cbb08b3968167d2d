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
    t.reaches(old.to("api"), "api"), t.reaches(old.to("shop"), "shop"), t.reaches(agent.service("web", ["old"]).to("old"), "old")
    agent.intentions("*", {"*": "deny"})
    t.reaches(old.to("api"), 0), t.reaches(old.to("shop"), 403)


@scenario(needs=["consul"])
def partner_consul_agent(t):
    "Under Consul's own agent without a gRPC port, our sidecar calls Consul's and is called by it, and intentions hold."
    t.spawn("agent", ["consul", "agent", "-dev", "-grpc-port", "-1", "-log-level", "info"])
    t.until(lambda: b"RootCert" in Target(("127.0.0.1", 8500)).get("/v1/connect/ca/roots").body, "the agent has a CA", times=2)
    for n, (name, other, program) in enumerate([("ours", "theirs", t.options.binary), ("theirs", "ours", "consul")]):
        Backend(name, ("127.0.0.1", 7001 + n))
        sidecar = {"checks": [{"ttl": "1h", "status": "passing"}], "proxy": {"upstreams": [{"destination_name": other, "local_bind_port": 9001 + n}]}}
        t.sh("consul", "services", "register", t.write(f"{name}.json", json.dumps({"service": {"name": name, "port": 7001 + n, "connect": {"sidecar_service": sidecar}}})))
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
    t.spawn("traefik", ["traefik", "--entrypoints.web.address=:7001", "--global.checknewversion=false"] + [f"--providers.consulcatalog.{it}" for it in (
        f"endpoint.address={agent.ip}:8500", "exposedbydefault=false", "connectaware", "connectbydefault", "refreshinterval=1s")])
    t.reaches(Target(("127.0.0.1", 7001), host="api"), "api")
    t.reaches(agent.service("web", ["edge"]).to("edge").but(host="api"), "api")
    agent.intentions("api", {"traefik": "deny"})
    t.reaches(Target(("127.0.0.1", 7001), host="api"), 403)


@scenario(needs=["grpcurl", "h2load", "chromium"])
def partner_clients(t):
    "Go's gRPC client and nghttp2 call the agent's gRPC port through two sidecars, and a browser loads its console."
    agent = t.agent()
    agent.config("service-defaults", "rpc", Protocol="grpc"), agent.config("service-defaults", "console", Protocol="http")
    for name, port in {"rpc": 8502, "console": 8500}.items():
        agent.service(name, proxy={"LocalServiceAddress": agent.ip, "LocalServicePort": port})
    web = agent.service("web", ["rpc", "console"])
    t.until(lambda: web.to("console").get("/v1/status/leader").status, "the API answers", 200)
    rpc, console = (f"127.0.0.1:{web.to(name).address[1]}" for name in ("rpc", "console"))
    protos = os.path.join(os.path.dirname(wire.__file__), "../../../src/Praetor.Grpc/Protos")
    def call(method, *flags):
        command = ["grpcurl", "-plaintext", "-import-path", protos, "-proto", "connectca.proto", *flags, rpc, f"hashicorp.consul.connectca.ConnectCAService/{method}"]
        return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout
    t.until(lambda: agent.domain in call("WatchRoots", "-max-time", "3"), "a stream of roots arrives")
    t.check("InvalidArgument" in (answer := call("Sign", "-d", "{}")), "an error keeps its status", answer)
    for options in (["--h1"], ["-m", "10"]):  # the agent takes 200 connections of one client
        t.check("2000 succeeded" in (report := t.sh("h2load", "-n", "2000", "-c", "10", *options, f"http://{console}/v1/status/leader")), f"h2load {options}", report[-300:])
    page = t.sh("chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking", f"--user-data-dir={t.path('profile')}", "--timeout=15000", "--dump-dom", f"http://{console}/ui/")
    t.check("<nav" in page, "the browser shows the console", page[-200:])
