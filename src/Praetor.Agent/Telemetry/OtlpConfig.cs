namespace Praetor.Agent.Telemetry;

/// <summary>
/// The OpenTelemetry collector's endpoints for metrics and traces. Consul's configuration has no keys for them, so the
/// agent reads OpenTelemetry's standard environment variables.
/// </summary>
/// <param name="Metrics">The address for metrics; null if none are sent.</param>
/// <param name="Traces">The address for traces; null if none are recorded.</param>
public sealed record OtlpConfig(Uri? Metrics, Uri? Traces)
{
    /// <summary>Reads the environment variables. A value that is not an HTTP or HTTPS URL is ignored.</summary>
    /// <param name="variable">The value of a variable; null or empty if it is not set.</param>
    public static OtlpConfig Read(Func<string, string?> variable) =>
        new(FindAddress(variable, "METRICS", "/v1/metrics"), FindAddress(variable, "TRACES", "/v1/traces"));

    /// <summary>Whether a variable turns off the export of a signal, <c>METRICS</c> or <c>TRACES</c>.</summary>
    public static bool IsTurnedOff(Func<string, string?> variable, string signal) =>
        variable($"OTEL_{signal}_EXPORTER") == "none" || variable("OTEL_SDK_DISABLED") == "true";

    /// <summary>The signal's own endpoint, or else the common endpoint with the standard path.</summary>
    private static Uri? FindAddress(Func<string, string?> variable, string signal, string path)
    {
        if (IsTurnedOff(variable, signal))
        {
            return null;
        }

        var whole = variable($"OTEL_EXPORTER_OTLP_{signal}_ENDPOINT");
        var common = variable("OTEL_EXPORTER_OTLP_ENDPOINT");
        var text =
            !string.IsNullOrEmpty(whole) ? whole
            : !string.IsNullOrEmpty(common) ? common.TrimEnd('/') + path
            : null;
        return Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https"
            ? address
            : null;
    }
}
