using Praetor.Agent.Telemetry;
using Praetor.Platform.Network;

namespace Praetor.Commands;

/// <summary>Reads the standard OpenTelemetry variables with which a user turns on the proxy's tracing.</summary>
internal static class ProxyTraceVariables
{
    /// <summary>Returns null if tracing is off. An invalid variable turns tracing off, with a warning.</summary>
    /// <param name="variable">Returns the value of a variable; null or empty if the variable is not set.</param>
    /// <param name="warn">Called with each warning.</param>
    public static SpanCollector? ReadCollector(Func<string, string?> variable, Action<string> warn)
    {
        if (Setting("ENDPOINT") is null || OtlpConfig.IsTurnedOff(variable, "TRACES"))
        {
            return null;
        }

        if (OtlpConfig.Read(variable).Traces is not { } address)
        {
            warn(
                "Tracing is off, because the endpoint in OTEL_EXPORTER_OTLP_ENDPOINT or "
                    + "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT is not a URL. Use a value such as http://127.0.0.1:4318"
            );
            return null;
        }

        var protocol = Setting("PROTOCOL");
        if (protocol is not (null or "http/protobuf" or "grpc"))
        {
            warn(
                $"Tracing is off, because the OTLP protocol \"{protocol}\" is not supported. Set "
                    + "OTEL_EXPORTER_OTLP_PROTOCOL to http/protobuf or grpc"
            );
            return null;
        }

        if (variable("OTEL_PROPAGATORS") is { Length: > 0 } propagators && !propagators.Split(',').All(IsW3C))
        {
            warn("OTEL_PROPAGATORS has no effect. The proxy reads and writes only W3C Trace Context headers");
        }

        return new SpanCollector(address) { UsesGrpc = protocol == "grpc", Headers = Setting("HEADERS") };

        string? Setting(string name) =>
            Array.Find(
                [variable($"OTEL_EXPORTER_OTLP_TRACES_{name}"), variable($"OTEL_EXPORTER_OTLP_{name}")],
                static it => !string.IsNullOrEmpty(it)
            );
    }

    private static bool IsW3C(string propagator) => propagator.Trim() is "tracecontext" or "baggage";
}
