using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Extensions;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Proxies;
using Praetor.Model.Services;
using Praetor.Model.Transactions;
using static Praetor.Model.Versions.ClusterVersions;

namespace Praetor.Model.Versions;

/// <summary>A field, value or kind that servers replicate, and that an older server would drop or crash on.</summary>
/// <param name="Version">The first cluster version that has the feature.</param>
/// <param name="Name">The name in errors. For a new field, this is the field's name.</param>
/// <param name="Owner">The type of the records that can use the feature.</param>
/// <param name="IsUsedBy">Tests a record of that type.</param>
public sealed record ClusterFeature(int Version, string Name, Type Owner, Func<object, bool> IsUsedBy);

/// <summary>
/// Declares every replicated feature that Consul 1.16 lacks. See docs/contribute/add-a-replicated-feature.md.
/// </summary>
public static class ClusterFeatures
{
    public static ClusterFeature Ports { get; } = Since<NodeService>(V1, "Ports", it => it.Ports?.Count > 0);

    public static IReadOnlyList<ClusterFeature> All { get; } =
    [
        // The catalog and prepared queries.
        Ports,
        Since<ServiceDefinition>(V1, "Ports", it => it.Ports?.Count > 0),
        Since<Upstream>(V1, "DestinationPort", it => it.DestinationPort != ""),
        Since<HealthCheckDefinition>(V1, "SessionName", it => it.SessionName != ""),
        Since<ExternalChecksRequest>(V1, "external checks", it => it.Setting.Networks?.Count > 0),
        Since<SystemMetadataEntry>(V1, "external checks", it => it.Key == ExternalCheckSetting.MetadataKey),
        Since<ServiceQuery>(V1, "SamenessGroup", it => it.SamenessGroup != ""),
        // The KV store.
        Since<KvsRequest>(V1, "TTL", it => it.Ttl != ""),
        Since<TxnKvOp>(V1, "TTL", it => it.Ttl != ""),
        Since<DirEntry>(V1, "TTL", it => it.ExpiresAt is not null),
        // ACLs.
        Since<AclToken>(V1, "TemplatedPolicies", it => it.TemplatedPolicies?.Count > 0),
        Since<AclRole>(V1, "TemplatedPolicies", it => it.TemplatedPolicies?.Count > 0),
        Since<AclBindingRule>(V1, "the bind type policy", it => it.BindType == "policy"),
        Since<AclBindingRule>(V1, "the bind type templated-policy", it => it.BindType == "templated-policy"),
        Since<AclBindingRule>(V1, "BindVars", it => it.BindVars is not null),
        Since<AclAuthMethod>(V1, "the type oidc", it => it.Type == "oidc"),
        // Config entries and intentions.
        Kind(V1, ConfigEntryKinds.FileSystemCertificate),
        Kind(V1, ConfigEntryKinds.SamenessGroup),
        Since<ConfigEntry>(V1, "an unknown kind", it => !ConfigEntryKinds.All.Contains(it.Kind)),
        Since<ConfigEntry>(V1, "SamenessGroup", it => SamenessUses.In(it).Any()),
        Since<IntentionSource>(V1, "SamenessGroup", it => it.SamenessGroup != ""),
        Since<Intention>(V1, "SourceSamenessGroup", it => it.SourceSamenessGroup != ""),
        Since<HeaderMatch>(V1, "Contains", it => it.Contains != ""),
        Since<HeaderMatch>(V1, "IgnoreCase", it => it.IgnoreCase),
        Since<MeshHttp>(V1, "HTTP.Incoming", it => it.Incoming is not null),
        Since<MeshConfig>(V1, "ValidateClusters", it => it.ValidateClusters is not null),
        Since<HttpRequestMatch>(V1, "CaseInsensitive", it => it.CaseInsensitive),
        Since<LinkedService>(V1, "DisableAutoHostRewrite", it => it.DisableAutoHostRewrite),
        Since<RemoteKeySet>(V1, "UseSNI", it => it.UseSni),
        Since<ServiceDefaults>(V1, "RateLimits", it => it.RateLimits is not null),
        Since<ServiceDefaults>(V1, "MaxRequestHeadersKB", it => it.MaxRequestHeadersKB is not null),
        Since<ProxyDefaults>(V1, "PrioritizeByLocality", it => it.PrioritizeByLocality is { Mode: not "" }),
        Since<ServiceResolver>(V1, "PrioritizeByLocality", it => it.PrioritizeByLocality is { Mode: not "" }),
        Since<ServiceResolver>(V1, "a negative RequestTimeout", it => it.RequestTimeout.Nanoseconds < 0),
        Since<ResolverFailover>(V1, "Policy", it => it.Policy is { Mode: not "" }),
        Extension(V1, EnvoyExtensionRules.OtelAccessLogging),
        Extension(V1, EnvoyExtensionRules.FaultInjection),
        Since<ApiGatewayListener>(V1, "Default", it => it.Default?.Jwt is not null),
        Since<ApiGatewayListener>(V1, "Override", it => it.Override?.Jwt is not null),
        Since<ApiGatewayListener>(V1, "MaxRequestHeadersKB", it => it.MaxRequestHeadersKB is not null),
        Since<EntryReference>(V1, "file-system-certificate", it => it.Kind == ConfigEntryKinds.FileSystemCertificate),
        Since<HttpFilters>(V1, "RetryFilter", it => it.RetryFilter is not null),
        Since<HttpFilters>(V1, "TimeoutFilter", it => it.TimeoutFilter is not null),
        Since<HttpFilters>(V1, "JWT", it => it.Jwt is not null),
        Since<HttpRouteRule>(V1, "ResponseFilters", it => it.ResponseFilters.Headers?.Count > 0),
        Since<HttpRouteService>(V1, "ResponseFilters", it => it.ResponseFilters.Headers?.Count > 0),
    ];

    /// <summary><see cref="FeatureSearch"/> reports this for a config entry that it cannot examine.</summary>
    internal static ClusterFeature Undecodable { get; } =
        Since<ConfigEntry>(V1, "fields that cannot be decoded", _ => true);

    private static ClusterFeature Since<T>(int version, string name, Func<T, bool> isUsedBy) =>
        new(version, name, typeof(T), record => isUsedBy((T)record));

    private static ClusterFeature Kind(int version, string kind) =>
        Since<ConfigEntry>(version, $"the kind {kind}", it => it.Kind == kind);

    private static ClusterFeature Extension(int version, string name) =>
        Since<EnvoyExtension>(version, name, it => it.Name == name);
}
