"""https://www.w3.org/TR/trace-context/ ("trace-id"): IDs of 64 bits are padded with zeros on the left, and those of
X-Ray begin with the time.

Expected: a ratio sampler decides by the right half, and a variable for retries of the SDK does not stop the agent.
"""

import pytest

from harness.waiting import wait_until
from regressions.telemetry.traces import Collector, send_traced_request, start_traced_agent


@pytest.mark.full(reason="it waits for the exporter's interval")
def test_traces_are_sampled_by_the_random_half():
    collector = Collector()

    agent = start_traced_agent(OTEL_TRACES_SAMPLER="traceidratio", OTEL_TRACES_SAMPLER_ARG="0.01")
    padded, low = "00" * 8 + "7f" * 8, "00" * 15 + "01"
    send_traced_request(agent, padded)
    send_traced_request(agent, low)
    wait_until(lambda: collector.has_trace(low), "a trace whose ID has a low right half is recorded")
    assert not collector.has_trace(padded), "an ID of 64 bits is not always recorded"
    assert start_traced_agent(1, OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY="disk").is_ready(), (
        "the agent starts with retries on disk but no directory for them"
    )
