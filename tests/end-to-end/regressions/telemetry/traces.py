"""A fake OpenTelemetry collector, and agents that send their traces to it."""

from harness.agents import Agent
from harness.hosts import get_address
from harness.web import serve_http


class Collector:
    def __init__(self):
        self.received = []
        self.last_requests = {}
        serve_http(self.respond, (get_address(), 4318))

    def respond(self, request):
        self.last_requests[request.path] = (request.headers, request.body)
        if request.path == "/v1/traces":
            self.received.append(request.body)
        return 200, b""

    def has_trace(self, trace_id):
        return any(bytes.fromhex(trace_id) in it for it in self.received)


def start_traced_agent(host=0, **variables):
    return Agent(host=host, env={"OTEL_EXPORTER_OTLP_ENDPOINT": f"http://{get_address()}:4318", **variables})


def send_traced_request(agent, trace_id):
    agent.get("/v1/kv/a", headers={"traceparent": f"00-{trace_id}-{'cd' * 8}-01"})
