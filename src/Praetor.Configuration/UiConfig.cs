using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration;

/// <summary>The settings of the web UI.</summary>
public sealed record UiConfig
{
    public static UiConfig Default { get; } = Read(ConfigReader.Defaults);

    public required bool Enabled { get; init; }

    /// <summary>A directory with a web UI that replaces the built-in one.</summary>
    public required string Directory { get; init; }

    /// <summary>The URL path of the web UI.</summary>
    public required string ContentPath { get; init; }

    /// <summary>Options of the metrics provider, JSON.</summary>
    public required string MetricsProviderOptions { get; init; }

    /// <summary>The kind of backend that has metrics of services, such as <c>prometheus</c>; empty for none.</summary>
    public required string MetricsProvider { get; init; }

    /// <summary>Paths of scripts that add metrics providers to Consul's web UI.</summary>
    public required IReadOnlyList<string> MetricsProviderFiles { get; init; }

    /// <summary>Where the metrics proxy sends requests; empty if it is disabled.</summary>
    public required string MetricsProxyUrl { get; init; }

    /// <summary>The headers that the metrics proxy adds. The values are secret.</summary>
    public required IReadOnlyList<KeyValuePair<string, string>> MetricsProxyHeaders { get; init; }

    /// <summary>The paths below <see cref="MetricsProxyUrl"/> that may be requested; empty for all.</summary>
    public required IReadOnlyList<string> MetricsProxyPaths { get; init; }

    /// <summary>Links to dashboards, by the kind of page that shows them: <c>service</c>.</summary>
    public required IReadOnlyDictionary<string, string> DashboardUrlTemplates { get; init; }

    /// <summary>Whether the built-in web UI or a custom one is served.</summary>
    public bool IsServed => Enabled || Directory.Length > 0;

    internal static UiConfig Read(ConfigReader read) =>
        new()
        {
            // A directory replaces the built-in web UI that -dev enables.
            Enabled =
                read.Get(UiKeys.Enabled) && (read.IsSet(UiKeys.Enabled) || read.Get(UiKeys.Directory).Length == 0),
            Directory = read.Get(UiKeys.Directory),
            ContentPath = read.Get(UiKeys.ContentPath),
            MetricsProviderOptions = read.Get(UiKeys.MetricsProviderOptions),
            MetricsProvider = read.Get(UiKeys.MetricsProvider),
            MetricsProviderFiles = read.Get(UiKeys.MetricsProviderFiles),
            MetricsProxyUrl = read.Get(UiKeys.MetricsProxyBaseUrl),
            MetricsProxyHeaders = [.. read.Get(UiKeys.MetricsProxyHeaders).Select(ReadHeader)],
            MetricsProxyPaths =
                read.Get(UiKeys.MetricsProxyPaths) is [] && read.Get(UiKeys.MetricsProvider) == "prometheus"
                    ? ["/api/v1/query", "/api/v1/query_range"]
                    : read.Get(UiKeys.MetricsProxyPaths),
            DashboardUrlTemplates = read.Get(UiKeys.DashboardUrlTemplates),
        };

    private static KeyValuePair<string, string> ReadHeader(ObjectNode header) =>
        new((header.Find("name") as TextNode)?.Text ?? "", (header.Find("value") as TextNode)?.Text ?? "");
}
