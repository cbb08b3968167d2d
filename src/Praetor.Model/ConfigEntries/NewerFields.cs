using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// Finds what an entry uses that Consul 1.16 does not have. A server of that version stops at an unknown kind, and
/// drops an unknown field: a route would lose its JWT requirement, and an intention the test of a header.
/// </summary>
public static class NewerFields
{
    /// <summary>
    /// The names of such fields, each once; none if Consul 1.16 stores and serves the entry as it is.
    /// </summary>
    /// <exception cref="Foundation.Wire.WireFormatException">A peer has sent fields of other types.</exception>
    public static IReadOnlyList<string> In(ConfigEntry entry)
    {
        IEnumerable<(string Name, bool IsSet)> fields = entry.Kind switch
        {
            ConfigEntryKinds.Mesh => Of(entry.As<MeshConfig>()),
            ConfigEntryKinds.ServiceRouter => (entry.As<ServiceRouter>().Routes ?? []).Select(static it =>
                ("CaseInsensitive", it.Match?.Http?.CaseInsensitive == true)
            ),
            ConfigEntryKinds.TerminatingGateway => (entry.As<TerminatingGateway>().Services ?? []).Select(static it =>
                ("DisableAutoHostRewrite", it.DisableAutoHostRewrite)
            ),
            ConfigEntryKinds.JwtProvider => [("UseSNI", entry.As<JwtProvider>().JsonWebKeySet?.Remote?.UseSni == true)],
            ConfigEntryKinds.ServiceDefaults => Of(entry.As<ServiceDefaults>()),
            ConfigEntryKinds.ProxyDefaults => Of(entry.As<ProxyDefaults>()),
            ConfigEntryKinds.ServiceResolver => Of(entry.As<ServiceResolver>()),
            ConfigEntryKinds.ServiceIntentions => (entry.As<ServiceIntentions>().Sources ?? [])
                .SelectMany(static it => it.Permissions ?? [])
                .SelectMany(static it => it.Http?.Header ?? [])
                .SelectMany(Of),
            ConfigEntryKinds.ApiGateway => (entry.As<ApiGateway>().Listeners ?? []).SelectMany(Of),
            ConfigEntryKinds.HttpRoute => Of(entry.As<HttpRoute>()),
            var kind =>
            [
                (
                    $"the kind {kind}",
                    kind is ConfigEntryKinds.FileSystemCertificate or ConfigEntryKinds.SamenessGroup
                        || !ConfigEntryKinds.All.Contains(kind)
                ),
            ],
        };
        fields = fields.Append(("SamenessGroup", SamenessUses.In(entry).Any()));
        return [.. fields.Where(static it => it.IsSet).Select(static it => it.Name).Distinct(StringComparer.Ordinal)];
    }

    private static IEnumerable<(string Name, bool IsSet)> Of(MeshConfig mesh) =>
        [("HTTP.Incoming", mesh.Http?.Incoming is not null), ("ValidateClusters", mesh.ValidateClusters is not null)];

    private static IEnumerable<(string Name, bool IsSet)> Of(ServiceDefaults defaults) =>
        [
            ("RateLimits", defaults.RateLimits is not null),
            ("MaxRequestHeadersKB", defaults.MaxRequestHeadersKB is not null),
            .. Of(defaults.EnvoyExtensions),
        ];

    private static IEnumerable<(string Name, bool IsSet)> Of(ProxyDefaults defaults) =>
        [("PrioritizeByLocality", defaults.PrioritizeByLocality is { Mode: not "" }), .. Of(defaults.EnvoyExtensions)];

    private static IEnumerable<(string Name, bool IsSet)> Of(IReadOnlyList<EnvoyExtension>? extensions) =>
        (extensions ?? []).Select(static it =>
            (it.Name, it.Name is EnvoyExtensionRules.OtelAccessLogging or EnvoyExtensionRules.FaultInjection)
        );

    private static IEnumerable<(string Name, bool IsSet)> Of(ServiceResolver resolver) =>
        [
            ("PrioritizeByLocality", resolver.PrioritizeByLocality is { Mode: not "" }),
            ("Policy", resolver.Failover?.Values.Any(static it => it.Policy is { Mode: not "" }) == true),
            ("a negative RequestTimeout", resolver.RequestTimeout.Nanoseconds < 0),
        ];

    private static IEnumerable<(string Name, bool IsSet)> Of(HeaderMatch header) =>
        [("Contains", header.Contains.Length > 0), ("IgnoreCase", header.IgnoreCase)];

    private static IEnumerable<(string Name, bool IsSet)> Of(ApiGatewayListener listener) =>
        [
            ("Default", listener.Default?.Jwt is not null),
            ("Override", listener.Override?.Jwt is not null),
            ("MaxRequestHeadersKB", listener.MaxRequestHeadersKB is not null),
            (
                ConfigEntryKinds.FileSystemCertificate,
                listener.Tls.Certificates?.Any(static it => it.Kind == ConfigEntryKinds.FileSystemCertificate) == true
            ),
        ];

    private static IEnumerable<(string Name, bool IsSet)> Of(HttpRoute route) =>
        [
            ("RetryFilter", route.AllFilters().Any(static it => it.RetryFilter is not null)),
            ("TimeoutFilter", route.AllFilters().Any(static it => it.TimeoutFilter is not null)),
            ("JWT", route.AllFilters().Any(static it => it.Jwt is not null)),
            (
                "ResponseFilters",
                (route.Rules ?? [])
                    .SelectMany(static rule =>
                        (rule.Services ?? []).Select(static it => it.ResponseFilters).Append(rule.ResponseFilters)
                    )
                    .Any(static it => it.Headers?.Count > 0)
            ),
        ];
}
