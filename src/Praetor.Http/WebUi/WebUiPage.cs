using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.Configuration;
using Praetor.Model;

namespace Praetor.Http.WebUi;

/// <summary>
/// Inserts the agent's settings into the <c>index.html</c> of a web UI. Praetor's page has placeholders, and Consul's
/// page is a Go template.
/// </summary>
internal static class WebUiPage
{
    /// <summary>
    /// Returns the page and its Content-Security-Policy. Only Praetor's page has a policy, because it would break other
    /// web UIs.
    /// </summary>
    public static (byte[] Page, string? Policy) Render(
        byte[] template,
        (string Prefix, string Path) address,
        WebUiSources sources
    )
    {
        var text = Encoding.UTF8.GetString(template);
        if (!text.Contains("__SETTINGS__", StringComparison.Ordinal))
        {
            var rendered = PageTemplate.Render(text, ConsulSettings(sources.Config(), address.Path));
            return (rendered is null ? template : Encoding.UTF8.GetBytes(rendered), null);
        }

        Span<byte> random = stackalloc byte[16];
        sources.Entropy.Fill(random);
        var nonce = Convert.ToHexStringLower(random);
        var page = text.Replace("__CONTENT_PATH__", address.Prefix + address.Path, StringComparison.Ordinal)
            .Replace(
                "<head>",
                $"<head><meta http-equiv=\"Content-Security-Policy\" content=\"{BuildContentSecurityPolicy(nonce)}\">",
                StringComparison.Ordinal
            )
            .Replace("__NONCE__", nonce, StringComparison.Ordinal)
            .Replace(
                "__SETTINGS__",
                WebUtility.HtmlEncode(OwnSettings(sources.Config(), address).ToJsonString()),
                StringComparison.Ordinal
            );

        // Browsers take frame-ancestors from a header only.
        return (Encoding.UTF8.GetBytes(page), BuildContentSecurityPolicy(nonce) + "; frame-ancestors 'none'");
    }

    private static string BuildContentSecurityPolicy(string nonce) =>
        $"default-src 'none'; script-src 'self'; style-src 'self' 'nonce-{nonce}'; img-src 'self' data:; "
        + "connect-src 'self'; base-uri 'self'";

    private static JsonObject OwnSettings(AgentConfig config, (string Prefix, string Path) address) =>
        new()
        {
            ["ContentPath"] = address.Prefix + address.Path,
            ["ProxyPrefix"] = address.Prefix,
            ["LocalDatacenter"] = config.Node.Datacenter,
            ["PrimaryDatacenter"] = config.Node.PrimaryDatacenter,
            ["NodeName"] = config.Node.Name,
            ["Version"] = Release.Version,
            ["DnsDomain"] = config.Node.Domain.Trim('.'),
            ["DnsPort"] = config.Ports.Dns,
            ["AclsEnabled"] = config.Acl.Enabled,
            ["MeshEnabled"] = config.Connect.Enabled,
            ["MetricsProvider"] = config.Ui.MetricsProvider,
            ["MetricsProxyEnabled"] = config.Ui.MetricsProxyUrl.Length > 0,
            ["DashboardUrlTemplates"] = Dashboards(config.Ui),
        };

    private static JsonObject ConsulSettings(AgentConfig config, string path)
    {
        var ui = new JsonObject
        {
            ["dashboard_url_templates"] = config.Ui.DashboardUrlTemplates.Count > 0 ? Dashboards(config.Ui) : null,
            ["hcp_enabled"] = false,
            ["metrics_provider"] = config.Ui.MetricsProvider,
            ["metrics_proxy_enabled"] = config.Ui.MetricsProxyUrl.Length > 0,
        };
        if (config.Ui.MetricsProviderOptions.Length > 0)
        {
            ui["metrics_provider_options"] = JsonNode.Parse(config.Ui.MetricsProviderOptions);
        }

        var settings = new JsonObject
        {
            ["ACLsEnabled"] = config.Acl.Enabled,
            ["ContentPath"] = path,
            ["HCPEnabled"] = false,
            ["LocalDatacenter"] = config.Node.Datacenter,
            ["PeeringEnabled"] = config.Connect.IsPeeringEnabled,
            ["PrimaryDatacenter"] = config.Node.PrimaryDatacenter,
            ["UIConfig"] = ui,
        };
        if (config.Ui.MetricsProviderFiles.Count > 0)
        {
            settings["ExtraScripts"] = new JsonArray(JsonValue.Create(path + WebUiFiles.ProviderScripts));
        }

        return settings;
    }

    private static JsonObject Dashboards(UiConfig ui) =>
        new(ui.DashboardUrlTemplates.Select(static link => new KeyValuePair<string, JsonNode?>(link.Key, link.Value)));
}
