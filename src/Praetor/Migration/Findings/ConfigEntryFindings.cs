using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Mesh.CA;
using Praetor.Mesh.Spiffe;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;
using Praetor.Xds.Validation;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the config entries that Praetor would reject, or from which it would configure proxies differently.
/// </summary>
internal static class ConfigEntryFindings
{
    public static IEnumerable<Finding> Examine(ClusterInventory cluster) =>
        [
            .. cluster.UndecodableEntries.Select(static it => Rejected(FormatSubject(it.Kind, it.Name), it.Fault)),
            .. cluster.Entries.SelectMany(it => CheckEntry(it, cluster.HasAcls)),
        ];

    /// <summary>The extensions that would fail when Praetor builds the configuration of a proxy.</summary>
    public static IEnumerable<Finding> CheckExtensions(
        string area,
        string subject,
        IReadOnlyList<EnvoyExtension>? extensions
    )
    {
        foreach (var extension in extensions ?? [])
        {
            if (EnvoyExtensionRules.ParseArguments(extension, out var fault) is null or LambdaArguments)
            {
                fault ??= "its proxies cannot invoke AWS Lambda functions";
                yield return new(
                    Severity.WouldBreak,
                    area,
                    subject,
                    $"Praetor cannot apply the Envoy extension {GoQuote.Quote(extension.Name)}: {fault}",
                    "Change or remove the extension. See docs/compatibility/envoy-extensions.md."
                );
            }
        }
    }

    private static string FormatSubject(string kind, string name) => $"{kind} {GoQuote.Quote(name)}";

    private static List<Finding> CheckEntry(ConfigEntry entry, bool hasAcls)
    {
        var subject = FormatSubject(entry.Kind, entry.Name);
        var findings = CheckExtensions(Areas.ConfigEntries, subject, ListExtensions(entry)).ToList();
        var kind = ConfigEntryKinds.Get(entry.Kind);
        // Skip the validation if an extension has a finding, because it would report the same error again.
        if (
            findings.Count == 0
            && (kind.Validate(kind.Normalize(entry)) ?? EntryValidation.Validate(entry)) is { } fault
        )
        {
            findings.Add(Rejected(subject, fault));
        }

        if (
            hasAcls
            && entry.Kind == ConfigEntryKinds.ServiceDefaults
            && ProxyCode.In(entry.As<ServiceDefaults>()).Any()
        )
        {
            findings.Add(
                new(
                    Severity.BehavesDifferently,
                    Areas.ConfigEntries,
                    subject,
                    "The config entry has Lua, Wasm or an Envoy escape hatch. It keeps working, but Praetor requires mesh:write to write it again.",
                    "Add `mesh = \"write\"` to a policy of the token that writes the config entry."
                )
            );
        }

        // An invalid operator is not sent as plain text, and has a finding already.
        findings.AddRange(EntryValidation.Validate(entry) is null ? CheckHeaders(subject, entry) : []);
        if (entry.Kind == ConfigEntryKinds.IngressGateway)
        {
            findings.AddRange(CheckHosts(subject, entry.As<IngressGateway>()));
        }

        if (entry.Kind == ConfigEntryKinds.ApiGateway)
        {
            findings.AddRange(CheckListeners(subject, entry.As<ApiGateway>()));
        }

        return findings;
    }

    private static IReadOnlyList<EnvoyExtension>? ListExtensions(ConfigEntry entry) =>
        entry.Kind switch
        {
            ConfigEntryKinds.ServiceDefaults => entry.As<ServiceDefaults>().EnvoyExtensions,
            ConfigEntryKinds.ProxyDefaults => entry.As<ProxyDefaults>().EnvoyExtensions,
            _ => null,
        };

    private static Finding Rejected(string subject, string fault) =>
        new(
            Severity.WouldBreak,
            Areas.ConfigEntries,
            subject,
            $"Praetor keeps the stored config entry, but may not apply all of it, and would reject the next write: {fault}",
            "Correct the config entry, also in the tool that writes it."
        );

    /// <summary>Names only the header, because its value can be a credential.</summary>
    private static IEnumerable<Finding> CheckHeaders(string subject, ConfigEntry entry) =>
        from changes in ListHeaderChanges(entry).OfType<HeaderChanges>()
        from headers in new[] { changes.Add, changes.Set }.OfType<IReadOnlyDictionary<string, string>>()
        from header in headers
        where !EnvoyFormats.DescribesOnlyTraffic(header.Value)
        select new Finding(
            Severity.WouldBreak,
            Areas.ConfigEntries,
            $"header {GoQuote.Quote(header.Key)} in {subject}",
            "The value has an Envoy operator that does not describe the traffic, such as %ENVIRONMENT(...)%. Praetor would send the value as plain text.",
            "Write the value itself into the config entry, or set the header in the application."
        );

    private static IEnumerable<HeaderChanges?> ListHeaderChanges(ConfigEntry entry) =>
        entry.Kind switch
        {
            ConfigEntryKinds.ServiceRouter => (entry.As<ServiceRouter>().Routes ?? []).SelectMany(static it =>
                new[] { it.Destination?.RequestHeaders, it.Destination?.ResponseHeaders }
            ),
            ConfigEntryKinds.ServiceSplitter => (entry.As<ServiceSplitter>().Splits ?? []).SelectMany(static it =>
                new[] { it.RequestHeaders, it.ResponseHeaders }
            ),
            ConfigEntryKinds.IngressGateway => ListServices(entry.As<IngressGateway>())
                .SelectMany(static it => new[] { it.RequestHeaders, it.ResponseHeaders }),
            ConfigEntryKinds.HttpRoute => (entry.As<HttpRoute>().Rules ?? []).SelectMany(ListHeaderChanges),
            _ => [],
        };

    private static IEnumerable<HeaderChanges> ListHeaderChanges(HttpRouteRule rule) =>
        (rule.Services ?? [])
            .SelectMany(static it => new[] { it.Filters.Headers, it.ResponseFilters.Headers })
            .Concat([rule.Filters.Headers, rule.ResponseFilters.Headers])
            .SelectMany(static it => it ?? [])
            .Select(static it => new HeaderChanges { Add = it.Add, Set = it.Set });

    private static IEnumerable<Finding> CheckListeners(string subject, ApiGateway gateway) =>
        from listener in gateway.Listeners ?? []
        where listener.Tls.RestrictsHandshake()
        select new Finding(
            Severity.BehavesDifferently,
            Areas.ConfigEntries,
            $"listener {GoQuote.Quote(listener.Name)} of {subject}",
            "The listener sets TLS versions or cipher suites. Consul 1.16 ignores them, and Praetor rejects the clients that do not support them.",
            "Make sure that all clients support these settings, or remove the settings."
        );

    private static IEnumerable<IngressService> ListServices(IngressGateway gateway) =>
        (gateway.Listeners ?? []).SelectMany(static it => it.Services ?? []);

    /// <summary>All listeners with TLS share one leaf certificate, which has the hosts of every listener.</summary>
    private static IEnumerable<Finding> CheckHosts(string subject, IngressGateway gateway)
    {
        if (!gateway.Tls.Enabled && !(gateway.Listeners ?? []).Any(static it => it.Tls is { Enabled: true }))
        {
            return [];
        }

        // The CA rejects the names of servers in every datacenter, so the real datacenter and trust domain do not
        // matter.
        var rules = new LeafRules(TrustDomain: "cluster.consul", Datacenter: "dc1", Domain: "consul");
        var identity = new ServiceSpiffeId(rules.TrustDomain, rules.Datacenter, gateway.Name);
        return from host in ListServices(gateway).SelectMany(static it => it.Hosts ?? [])
            let error = rules.ValidateNames(identity, new SubjectNames { Dns = [host.Split(':')[0]] }).Error
            where error is not null
            select new Finding(
                Severity.WouldBreak,
                Areas.ConfigEntries,
                subject,
                $"Praetor's CA would not sign the gateway's certificate, so its TLS listeners would close: {error.Text}",
                "Use another host name, or give the listeners their own certificate through SDS."
            );
    }
}
