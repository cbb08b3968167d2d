namespace Praetor.Platform.Network;

/// <summary>
/// Reads OpenTelemetry's variables that have the form <c>name=value,name=value</c> with percent-encoded values:
/// https://opentelemetry.io/docs/specs/otel/protocol/exporter/.
/// </summary>
public static class OtlpVariables
{
    /// <summary>The headers for <c>METRICS</c> or <c>TRACES</c>. They are secret.</summary>
    public static List<(string Name, string Value)> ReadHeaders(Func<string, string?> variable, string signal) =>
        ParsePairs(
            variable($"OTEL_EXPORTER_OTLP_{signal}_HEADERS") is { Length: > 0 } own
                ? own
                : variable("OTEL_EXPORTER_OTLP_HEADERS")
        );

    /// <summary>Skips a malformed pair, because the variables are often set for all programs on a host.</summary>
    public static List<(string Name, string Value)> ParsePairs(string? text) =>
        [
            .. from pair in (text ?? "").Split(',')
            let parts = pair.Split('=', 2, StringSplitOptions.TrimEntries).Select(Uri.UnescapeDataString).ToArray()
            where parts is [{ Length: > 0 }, _] && !parts.Any(static part => part.Any(char.IsControl))
            select (parts[0], parts[1]),
        ];
}
