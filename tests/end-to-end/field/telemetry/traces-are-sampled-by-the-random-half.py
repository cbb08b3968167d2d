"""https://www.w3.org/TR/trace-context/ ("trace-id"): IDs of 64 bits are padded with zeros on the left, and those of X-Ray begin with the time.
Expected: a ratio sampler decides by the right half, and a variable for retries of the SDK does not stop the agent.
"""

# full: it waits for the exporter's interval.
from traces import *

a = traced_agent(OTEL_TRACES_SAMPLER="traceidratio", OTEL_TRACES_SAMPLER_ARG="0.01")
padded, low = "00" * 8 + "7f" * 8, "00" * 15 + "01"
send(a, padded)
send(a, low)
check(until(lambda: has(low)) and not has(padded), "an ID of 64 bits is not always recorded")
check(
    traced_agent(1, OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY="disk").ready(),
    "the agent starts with retries on disk but no folder for them",
)
done()
