"""A host sets variables of OpenTelemetry for all its programs, and the SDK reads more of them than the agent does.

Expected: the agent starts and sends traces.

https://github.com/open-telemetry/opentelemetry-dotnet/issues/7692
https://github.com/open-telemetry/opentelemetry-dotnet/pull/2188
"""

import pytest

from harness.waiting import wait_until
from regressions.telemetry.traces import Collector, send_traced_request, start_traced_agent


@pytest.mark.full(reason="it waits for the exporter's interval")
def test_opentelemetry_environment_variables():
    collector = Collector()

    agent = start_traced_agent(
        OTEL_EXPORTER_OTLP_CERTIFICATE="/missing",
        OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE="/missing",
        OTEL_EXPORTER_OTLP_HEADERS="no pair",
        OTEL_EXPORTER_OTLP_TIMEOUT="10s",
        OTEL_EXPORTER_OTLP_PROTOCOL="grpc",
        OTEL_BSP_MAX_QUEUE_SIZE="0",
        OTEL_RESOURCE_ATTRIBUTES="no pair",
        OTEL_TRACES_SAMPLER="xray",
        OTEL_TRACES_SAMPLER_ARG="endpoint=x",
    )
    send_traced_request(agent, "ab" * 16)
    wait_until(lambda: collector.has_trace("ab" * 16), "the trace of a client arrives")


@pytest.mark.full(reason="it waits for the exporter's interval")
def test_agent_sends_the_headers_and_resource_attributes_of_its_environment():
    collector = Collector()

    agent = start_traced_agent(OTEL_EXPORTER_OTLP_HEADERS="x-key=a%20b", OTEL_RESOURCE_ATTRIBUTES="stage=blue%20green")
    send_traced_request(agent, "ab" * 16)

    wait_until(lambda: len(collector.last_requests) == 2, "metrics and traces arrive", seconds=90)
    for path, (headers, body) in collector.last_requests.items():
        assert headers["x-key"] == "a b" and b"blue green" in body, path
