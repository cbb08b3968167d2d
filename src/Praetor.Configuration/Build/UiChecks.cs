using System.Text.Json;
using System.Text.RegularExpressions;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Build;

/// <summary>Validates the keys under <c>ui_config</c>.</summary>
internal static partial class UiChecks
{
    public static IEnumerable<ConfigProblem> All(AgentConfig config)
    {
        var ui = config.Ui;
        if (!ContentPaths().IsMatch(ui.ContentPath))
        {
            yield return new(
                $"ui-content-path can only contain alphanumeric, -, _, or /. received: {GoQuote.Quote(ui.ContentPath)}",
                "ui_config.content_path"
            );
        }

        if (ui.ContentPath.Trim('/') is "v1")
        {
            yield return new("ui-content-path cannot be '/v1/'", "ui_config.content_path");
        }

        if (ui.Enabled && ui.Directory.Length > 0)
        {
            yield return new(
                "Both the ui_config.enabled and ui_config.dir were specified, please provide only one.",
                "ui_config.dir"
            );
        }

        if (ui.MetricsProviderOptions.Length > 0 && !IsJsonObject(ui.MetricsProviderOptions))
        {
            yield return new(
                "ui_config.metrics_provider_options_json must be empty or a string containing a valid JSON object.",
                "ui_config.metrics_provider_options_json"
            );
        }

        if (ui.MetricsProxyUrl.Length > 0 && !IsHttpUrl(ui.MetricsProxyUrl))
        {
            yield return new(
                "ui_config.metrics_proxy.base_url must be a valid http or https URL.",
                "ui_config.metrics_proxy.base_url"
            );
        }

        foreach (var problem in Metrics(ui).Concat(Dashboards(ui)).Concat(CheckHeaders(config)))
        {
            yield return problem;
        }
    }

    private static IEnumerable<ConfigProblem> Metrics(UiConfig ui) =>
        [
            .. ui.MetricsProvider.Length == 0
                ? []
                : ConfigChecks.BasicName("ui_config.metrics_provider", ui.MetricsProvider),
            .. from path in ui.MetricsProxyPaths
            where
                !path.StartsWith('/')
                || path.AsSpan().ContainsAny('?', '#')
                || path.Contains("%2f", StringComparison.OrdinalIgnoreCase)
            select new ConfigProblem(
                $"ui_config.metrics_proxy.path_allowlist: path {GoQuote.Quote(path)} is not an absolute path",
                "ui_config.metrics_proxy.path_allowlist"
            ),
        ];

    private static IEnumerable<ConfigProblem> CheckHeaders(AgentConfig config) =>
        from header in config.Raw.Get(UiKeys.MetricsProxyHeaders)
        from entry in header.Entries
        where NameCase.Lower(entry.Key) is not ("name" or "value") || entry.Value is not (TextNode or NullNode)
        let key = UiKeys.MetricsProxyHeaders.Path
        select new ConfigProblem($"{key}: {entry.Key} is invalid. A header has only the strings name and value", key);

    private static IEnumerable<ConfigProblem> Dashboards(UiConfig ui)
    {
        const string Key = "ui_config.dashboard_url_templates";
        foreach (var (name, template) in ui.DashboardUrlTemplates)
        {
            foreach (var problem in ConfigChecks.BasicName($"{Key} key names", name))
            {
                yield return problem with
                {
                    Key = Key,
                };
            }

            // Only the scheme is checked, because a template is not a valid URL until its placeholders are replaced.
            if (template.Split(':')[0].ToLowerInvariant() is not ("http" or "https"))
            {
                yield return new(
                    $"{Key} values must be a valid http or https URL. received: {GoQuote.Quote(template)}",
                    Key
                );
            }
        }
    }

    private static bool IsHttpUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";

    private static bool IsJsonObject(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            return document.RootElement.ValueKind == JsonValueKind.Object;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    [GeneratedRegex("^[A-Za-z0-9/_-]+\\z")]
    private static partial Regex ContentPaths();
}
