"""Programs of others on the path. `eng/setup.sh proxy-partners` installs them."""

import json
import os
import subprocess

import pytest

from harness.agents import AgentProcess
from harness.files import REPOSITORY, write_file
from traffic.commands import run_command
from traffic.wire import Backend, Target

pytestmark = pytest.mark.full(reason="CI has time for only a sample of the scenarios")


def test_partner_consul_proxy(mesh):
    """Consul's own `connect proxy` calls ours and is called by it, for TCP and for HTTP.

    It offers h2 by ALPN, whatever it then sends.
    """
    agent = mesh.start_agent()
    agent.write_config("service-defaults", "shop", Protocol="http")
    agent.add_service("api")
    agent.add_service("shop")
    old = agent.add_service("old", ["api", "shop"], start=False)
    mesh.start_process(
        "old", ["consul", "connect", "proxy", "-sidecar-for", "old", "-http-addr", f"{agent.address}:8500"]
    )
    mesh.wait_for_outcome(old.get_upstream("api"), "api")
    mesh.wait_for_outcome(old.get_upstream("shop"), "shop")
    mesh.wait_for_outcome(agent.add_service("web", ["old"]).get_upstream("old"), "old")
    agent.set_intentions("*", {"*": "deny"})
    mesh.wait_for_outcome(old.get_upstream("api"), 0)
    mesh.wait_for_outcome(old.get_upstream("shop"), 403)


def test_partner_consul_agent(mesh):
    """Under Consul's own agent without a gRPC port, our sidecar calls Consul's and is called by it, and intentions
    hold.
    """
    agent = AgentProcess("agent", ["-dev", "-grpc-port", "-1", "-log-level", "info"], binary="consul").start()
    mesh.processes.add(agent)
    mesh.wait_until(lambda: "RootCert" in agent.get("/v1/connect/ca/roots").text, "the agent has a CA", seconds=60)
    for n, (name, other, program) in enumerate([("ours", "theirs", mesh.binary), ("theirs", "ours", "consul")]):
        Backend(name, ("127.0.0.1", 7001 + n))
        sidecar = {
            "checks": [{"ttl": "1h", "status": "passing"}],
            "proxy": {"upstreams": [{"destination_name": other, "local_bind_port": 9001 + n}]},
        }
        run_command(
            "consul",
            "services",
            "register",
            write_file(
                f"{name}.json",
                json.dumps({"service": {"name": name, "port": 7001 + n, "connect": {"sidecar_service": sidecar}}}),
            ),
        )
        mesh.start_process(name, [program, "connect", "proxy", "-sidecar-for", name])
    mesh.wait_for_outcome(Target(("127.0.0.1", 9001)), "theirs")
    mesh.wait_for_outcome(Target(("127.0.0.1", 9002)), "ours")
    run_command("consul", "intention", "create", "-deny", "theirs", "ours")
    mesh.wait_for_outcome(Target(("127.0.0.1", 9002)), 0)


def test_partner_traefik(mesh):
    """Traefik reaches a sidecar with its own leaf certificate, and is the application behind one."""
    agent = mesh.start_agent()
    agent.set_protocol("http")
    agent.add_service("api", Tags=["traefik.enable=true"])
    agent.add_service("edge", proxy={"LocalServicePort": 7001})
    mesh.start_process(
        "traefik",
        ["traefik", "--entrypoints.web.address=:7001", "--global.checknewversion=false"]
        + [
            f"--providers.consulcatalog.{it}"
            for it in (
                f"endpoint.address={agent.address}:8500",
                "exposedbydefault=false",
                "connectaware",
                "connectbydefault",
                "refreshinterval=1s",
            )
        ],
    )
    mesh.wait_for_outcome(Target(("127.0.0.1", 7001), host="api"), "api")
    mesh.wait_for_outcome(agent.add_service("web", ["edge"]).get_upstream("edge").copy_with(host="api"), "api")
    agent.set_intentions("api", {"traefik": "deny"})
    mesh.wait_for_outcome(Target(("127.0.0.1", 7001), host="api"), 403)


def test_partner_clients(mesh):
    """Go's gRPC client and nghttp2 call the agent's gRPC port through two sidecars, and a browser loads its web UI."""
    agent = mesh.start_agent()
    agent.write_config("service-defaults", "rpc", Protocol="grpc")
    agent.write_config("service-defaults", "console", Protocol="http")
    for name, port in {"rpc": 8502, "console": 8500}.items():
        agent.add_service(name, proxy={"LocalServiceAddress": agent.address, "LocalServicePort": port})
    web = agent.add_service("web", ["rpc", "console"])
    mesh.wait_for_value(lambda: web.get_upstream("console").get("/v1/status/leader").status, 200, "the API responds")
    rpc, console = (f"127.0.0.1:{web.get_upstream(name).address[1]}" for name in ("rpc", "console"))
    protos = REPOSITORY / "src/Praetor.Grpc/Protos"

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

    mesh.wait_until(lambda: agent.domain in call("WatchRoots", "-max-time", "3"), "a stream of roots arrives")
    output = call("Sign", "-d", "{}")
    assert "InvalidArgument" in output, "an error keeps its status"
    for options in (["--h1"], ["-m", "10"]):  # the agent takes 200 connections of one client
        report = run_command("h2load", "-n", "2000", "-c", "10", *options, f"http://{console}/v1/status/leader")
        assert "2000 succeeded" in report, f"all requests of h2load {options} succeed\nSeen: {report[-300:]}"
    page = run_command(
        "chromium",
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-background-networking",
        f"--user-data-dir={os.path.abspath('profile')}",
        "--timeout=15000",
        "--dump-dom",
        f"http://{console}/ui/",
    )
    assert "<nav" in page, f"the browser shows the web UI\nSeen: {page[-200:]}"


@pytest.mark.timeout(420, func_only=True)
def test_partner_aspire_dashboard(mesh):
    """A trace through two sidecars arrives at a real OTLP receiver, from one sidecar over HTTP and from the other over
    gRPC.

    A sidecar sends its last spans when it exits.
    """
    mesh.start_process(
        "dashboard",
        [
            "env",
            f"HOME={os.getcwd()}",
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
    mesh.wait_for_value(lambda: dashboard.get("/api/telemetry/traces").status, 200, "the dashboard runs", seconds=90)
    agent = mesh.start_agent()
    agent.set_protocol("http")
    api = agent.add_service("api", start=False)
    web = agent.add_service("web", ["api"], start=False)
    for service, port, protocol in ((web, 4318, "http/protobuf"), (api, 4317, "grpc")):
        service.process = mesh.start_process(
            service.name,
            [
                "env",
                f"OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:{port}",
                f"OTEL_EXPORTER_OTLP_PROTOCOL={protocol}",
                "OTEL_EXPORTER_OTLP_HEADERS=x-otlp-api-key=secret",
                "OTEL_TRACES_SAMPLER=parentbased_traceidratio",
                "OTEL_TRACES_SAMPLER_ARG=0",
                "OTEL_RESOURCE_ATTRIBUTES=team=shop",
                mesh.binary,
                "connect",
                "proxy",
                "-sidecar-for",
                service.name,
                "-http-addr",
                f"{agent.address}:8500",
            ],
        )
    mesh.wait_for_outcome(web.get_upstream("api"), "api")

    def read_spans():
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

    def follow_spans(parent):
        known = read_spans()
        while parent in known:
            yield known[parent]
            parent = known[parent]["spanId"]

    SERVER, CLIENT, trace, parent = 2, 3, "ab" * 16, "cd" * 8
    assert web.get_upstream("api").fetch_outcome("/traced", {"traceparent": f"00-{trace}-{parent}-01"}) == "api", (
        "a request with a sampled parent succeeds"
    )
    mesh.wait_for_value(
        lambda: [(it["service.name"], it["kind"], it["traceId"], it["team"]) for it in follow_spans(parent)],
        [(name, kind, trace, "shop") for name in ("web", "api") for kind in (SERVER, CLIENT)],
        "each span is the parent of the next",
    )
    assert (
        api.backend.find_requests("/traced")[0].headers.get("traceparent")
        == f"00-{trace}-{list(follow_spans(parent))[-1]['spanId']}-01"
    ), "the application gets the last span as its parent"
    assert len(read_spans()) == 4, "the earlier requests were not sampled"
    web.get_upstream("api").get("/last", {"traceparent": f"00-{'12' * 16}-{'34' * 8}-01"})
    for service in (web, api):
        service.process.popen.terminate()
    assert [mesh.wait_for_exit(service.process) for service in (web, api)] == [0, 0], "both proxies exit with 0"
    mesh.wait_for_value(lambda: len(list(follow_spans("34" * 8))), 4, "the spans of the last request have arrived")
