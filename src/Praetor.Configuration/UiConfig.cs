using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration;

/// <summary>The settings of the web UI.</summary>
public sealed partial record UiConfig
{
    public static UiConfig Default { get; } = Read(ConfigReader.Defaults);

    public required bool Enabled { get; init; }

    /// <summary>The headers that the metrics proxy adds. The values are secret.</summary>
    public required IReadOnlyList<KeyValuePair<string, string>> MetricsProxyHeaders { get; init; }

    /// <summary>The paths below <see cref="MetricsProxyUrl"/> that may be requested; empty for all.</summary>
    public required IReadOnlyList<string> MetricsProxyPaths { get; init; }

    /// <summary>Whether the built-in web UI or a custom one is served.</summary>
    public bool IsServed => Enabled || Directory.Length > 0;

    internal static UiConfig Read(ConfigReader read) =>
        new(read)
        {
            // A directory replaces the built-in web UI that -dev enables.
            Enabled =
                read.Get(UiKeys.Enabled) && (read.IsSet(UiKeys.Enabled) || read.Get(UiKeys.Directory).Length == 0),
            MetricsProxyHeaders = [.. read.Get(UiKeys.MetricsProxyHeaders).Select(ReadHeader)],
            MetricsProxyPaths =
                read.Get(UiKeys.MetricsProxyPaths) is [] && read.Get(UiKeys.MetricsProvider) == "prometheus"
                    ? ["/api/v1/query", "/api/v1/query_range"]
                    : read.Get(UiKeys.MetricsProxyPaths),
        };

    private static KeyValuePair<string, string> ReadHeader(ObjectNode header) =>
        new((header.Find("name") as TextNode)?.Text ?? "", (header.Find("value") as TextNode)?.Text ?? "");
}
