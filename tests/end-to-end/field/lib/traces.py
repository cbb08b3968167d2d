"""A collector of OpenTelemetry, and an agent that sends to it."""

from peers import *

RECEIVED = []


def collect(request):
    RECEIVED.append(request.body if request.path == "/v1/traces" else b"")
    return 200, b""


def traced_agent(which=0, **variables):
    return Agent(which=which, env={"OTEL_EXPORTER_OTLP_ENDPOINT": f"http://{address()}:4318", **variables})


def send(agent, trace):
    agent.get("/v1/kv/a", headers={"traceparent": f"00-{trace}-{'cd' * 8}-01"})


def has(trace):
    return any(bytes.fromhex(trace) in it for it in RECEIVED)


web(collect, (address(), 4318))
