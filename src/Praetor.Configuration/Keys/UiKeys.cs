using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>ui_config</c>.</summary>
internal static class UiKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<bool> Enabled = Keys.Bool(
            "ui_config.enabled",
            false,
            "Serves the built-in web UI on the HTTP and HTTPS ports."
        )
        .Flag("ui")
        .InDev(true)
        .HasEffect();

    [Setting<UiConfig>]
    public static readonly ConfigKey<string> Directory = Keys.Text(
            "ui_config.dir",
            "",
            "Serves the web UI from this directory, instead of the built-in web UI."
        )
        .Flag("ui-dir")
        .HasEffect();

    [Setting<UiConfig>]
    public static readonly ConfigKey<string> ContentPath = Keys.Text(
            "ui_config.content_path",
            "/ui/",
            "The URL path under which the agent serves the web UI."
        )
        .Flag("ui-content-path")
        .DefaultsIfEmpty()
        .HasEffect();

    [Setting<UiConfig>]
    public static readonly ConfigKey<string> MetricsProvider = Keys.Text(
            "ui_config.metrics_provider",
            "",
            "The source of the service metrics in the web UI, such as prometheus."
        )
        .Reloads()
        .HasEffect();

    /// <remarks>The scripts are for Consul's web UI.</remarks>
    [Setting<UiConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> MetricsProviderFiles = Keys.List(
            "ui_config.metrics_provider_files",
            "JavaScript files that implement a custom metrics provider for the web UI."
        )
        .Reloads()
        .HasEffect();

    [Setting<UiConfig>]
    public static readonly ConfigKey<string> MetricsProviderOptions = Keys.Text(
            "ui_config.metrics_provider_options_json",
            "",
            "The options of the metrics provider, as a JSON object."
        )
        .Reloads()
        .HasEffect();

    /// <remarks>An empty value disables the metrics proxy.</remarks>
    [Setting<UiConfig>("MetricsProxyUrl")]
    public static readonly ConfigKey<string> MetricsProxyBaseUrl = Keys.Text(
            "ui_config.metrics_proxy.base_url",
            "",
            "The URL of the metrics server to which the agent forwards the web UI's queries."
        )
        .Reloads()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> MetricsProxyHeaders = Keys.OpaqueList(
            "ui_config.metrics_proxy.add_headers",
            "HTTP headers that the agent adds to requests to the metrics server. Each has a name and a value."
        )
        .Secret()
        .Reloads()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> MetricsProxyPaths = Keys.List(
            "ui_config.metrics_proxy.path_allowlist",
            "The paths on the metrics server that the web UI may request."
        )
        .Reloads()
        .HasEffect();

    /// <remarks>Each key is the kind of page that shows the link: <c>service</c>.</remarks>
    [Setting<UiConfig>]
    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> DashboardUrlTemplates = Keys.Map(
            "ui_config.dashboard_url_templates",
            "URL templates for links from the web UI to your own dashboards."
        )
        .Reloads()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
