using System.Text.Json.Nodes;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>
/// The tags of Envoy's metrics. Dashboards depend on their names, so names and patterns are those of Consul's recorded
/// bootstraps. Envoy removes the first group of a pattern from the metric's name, and takes the second as the tag's
/// value.
/// </summary>
internal static class StatsTags
{
    // A cluster is named
    // [passthrough~][hash~][subset.]service.namespace.[partition.]datacenter.routing-type.trust-domain.consul.
    private const string Passthrough = "(?:passthrough~)?";
    private const string Hash = "(?:[^.]+~)?";
    private const string Optional = @"(?:[^.]+\.)?";
    private const string Label = "[^.]+";
    private const string Value = "([^.]+)";

    // csharpier-ignore
    private static readonly (string Name, string Pattern)[] Current =
    [
        ("consul.destination.custom_hash", $@"^cluster\.{Passthrough}((?:{Value}~)?{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.destination.service_subset", $@"^cluster\.{Passthrough}({Hash}(?:{Value}\.)?{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.destination.service", $@"^cluster\.{Passthrough}({Hash}{Optional}{Value}\.{Label}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.destination.namespace", $@"^cluster\.{Passthrough}({Hash}{Optional}{Label}\.{Value}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.destination.partition", $@"^cluster\.{Passthrough}({Hash}{Optional}{Label}\.{Label}\.(?:{Value}\.)?{Label}\.internal[^.]*\.{Label}\.consul\.)"),
        ("consul.destination.datacenter", $@"^cluster\.{Passthrough}({Hash}{Optional}{Label}\.{Label}\.{Optional}{Value}\.internal[^.]*\.{Label}\.consul\.)"),
        ("consul.destination.peer", $@"^cluster\.({Label}\.{Optional}{Value}\.external\.{Label}\.consul\.)"),
        ("consul.destination.routing_type", $@"^cluster\.{Passthrough}({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Value}\.{Label}\.consul\.)"),
        ("consul.destination.trust_domain", $@"^cluster\.{Passthrough}({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Value}\.consul\.)"),
        ("consul.destination.target", $@"^cluster\.{Passthrough}(({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label})\.{Label}\.{Label}\.consul\.)"),
        ("consul.destination.full_target", $@"^cluster\.{Passthrough}(({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Label})\.consul\.)"),
        ("consul.upstream.service", $@"^(?:tcp|http)\.upstream(?:_peered)?\.({Value}(?:\.{Label})?(?:\.{Label})?\.{Label}\.)"),
        ("consul.upstream.datacenter", $@"^(?:tcp|http)\.upstream\.({Label}(?:\.{Label})?(?:\.{Label})?\.{Value}\.)"),
        ("consul.upstream.peer", $@"^(?:tcp|http)\.upstream_peered\.({Label}(?:\.{Label})?\.{Value}\.)"),
        ("consul.upstream.namespace", $@"^(?:tcp|http)\.upstream(?:_peered)?\.({Label}(?:\.{Value})?(?:\.{Label})?\.{Label}\.)"),
        ("consul.upstream.partition", $@"^(?:tcp|http)\.upstream\.({Label}(?:\.{Label})?(?:\.{Value})?\.{Label}\.)"),
    ];

    // csharpier-ignore
    private static readonly (string Name, string Pattern)[] Deprecated =
    [
        ("consul.custom_hash", $@"^cluster\.((?:{Value}~)?{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.service_subset", $@"^cluster\.({Hash}(?:{Value}\.)?{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.service", $@"^cluster\.({Hash}{Optional}{Value}\.{Label}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.namespace", $@"^cluster\.({Hash}{Optional}{Label}\.{Value}\.{Optional}{Label}\.{Label}\.{Label}\.consul\.)"),
        ("consul.datacenter", $@"^cluster\.({Hash}{Optional}{Label}\.{Label}\.{Optional}{Value}\.internal[^.]*\.{Label}\.consul\.)"),
        ("consul.routing_type", $@"^cluster\.({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Value}\.{Label}\.consul\.)"),
        ("consul.trust_domain", $@"^cluster\.({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Value}\.consul\.)"),
        ("consul.target", $@"^cluster\.(({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label})\.{Label}\.{Label}\.consul\.)"),
        ("consul.full_target", $@"^cluster\.(({Hash}{Optional}{Label}\.{Label}\.{Optional}{Label}\.{Label}\.{Label})\.consul\.)"),
    ];

    /// <summary>
    /// Builds <c>stats_config</c>. A user's tag replaces the built-in tag of the same name, because Envoy rejects
    /// duplicates.
    /// </summary>
    public static JsonObject BuildConfig(BootstrapSettings settings)
    {
        if (settings.Keys.Object("envoy_stats_config_json") is { } own)
        {
            return own;
        }

        (string Name, string Value)[] source =
        [
            ("local_cluster", settings.Service),
            ("consul.source.service", settings.Service),
            ("consul.source.namespace", "default"),
            ("consul.source.partition", "default"),
            ("consul.source.datacenter", settings.Datacenter),
        ];
        var patterns = settings.OmitsDeprecatedTags ? Current : Current.Concat(Deprecated);
        var tags = settings
            .Keys.Texts("envoy_stats_tags")
            .Select(static tag => tag.Split('=', 2))
            .Select(static parts => Fixed(parts[0].ToLowerInvariant(), parts is [_, var value] ? value : "1"))
            .Concat(patterns.Select(static it => new JsonObject { ["regex"] = it.Pattern, ["tag_name"] = it.Name }))
            .Concat(source.Select(static it => Fixed(it.Name, it.Value)))
            .DistinctBy(static tag => (string?)tag["tag_name"]);
        return new JsonObject { ["stats_tags"] = EnvoyJson.ToList(tags), ["use_all_default_tags"] = true };
    }

    private static JsonObject Fixed(string name, string value) =>
        new() { ["tag_name"] = name, ["fixed_value"] = value };
}
