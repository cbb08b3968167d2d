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
using Praetor.Model.Sessions;
using Praetor.Model.Settings;
using Praetor.Model.Transactions;
using static Praetor.Model.Versions.FeatureLevel;

namespace Praetor.Model.Versions;

/// <summary>A field, value or kind that servers replicate, and that an older server would drop or crash on.</summary>
/// <param name="Level">The lowest level that has the feature.</param>
/// <param name="Name">The name in errors. For a new field, this is the field's name.</param>
/// <param name="Owner">The type of the records that can use the feature.</param>
/// <param name="IsUsedBy">Tests a record of that type.</param>
public sealed record ClusterFeature(FeatureLevel Level, string Name, Type Owner, Func<object, bool> IsUsedBy);

/// <summary>
/// Declares every replicated feature that Consul 1.16 lacks. See docs/contribute/add-a-replicated-feature.md.
/// A feature has the level of a Consul release only if recordings show that the free edition stores it.
/// </summary>
public static class ClusterFeatures
{
    public static IReadOnlyList<ClusterFeature> All { get; } =
    [
        // The catalog and prepared queries.
        Since<NodeService>(Consul122, "Ports", it => it.Ports?.Count > 0),
        Since<NodeService>(V1, "Ports in the service mesh", it => it.Ports?.Count > 0 && IsInMesh(it)),
        Since<ServiceDefinition>(V1, "Ports", it => it.Ports?.Count > 0),
        Since<Upstream>(V1, "DestinationPort", it => it.DestinationPort != ""),
        Since<HealthCheckDefinition>(Consul122, "SessionName", it => it.SessionName != ""),
        // Older releases store such a check completely, so only its registration is gated.
        Since<RegisterRequest>(
            Consul122,
            "a session check without SessionName",
            it => FollowsUnnamedSessions(it.Check) || it.Checks?.Any(FollowsUnnamedSessions) == true
        ),
        Since<TxnCheckOp>(
            Consul122,
            "a session check without SessionName",
            it => Stores(it.Verb) && FollowsUnnamedSessions(it.Check)
        ),
        // Consul 1.22 drops these two fields from a transaction.
        Since<TxnServiceOp>(V1, "Ports in a transaction", it => Stores(it.Verb) && it.Service.Ports?.Count > 0),
        Since<TxnCheckOp>(
            V1,
            "SessionName in a transaction",
            it => Stores(it.Verb) && it.Check.Definition.SessionName != ""
        ),
        Since<ExternalChecksRequest>(V1, "external checks", it => it.Setting.Networks?.Count > 0),
        Since<SystemMetadataEntry>(V1, "external checks", it => it.Key == ExternalCheckSetting.MetadataKey),
        Since<SystemMetadataEntry>(
            FromVersion(ClusterVersions.V2),
            "backup encryption",
            it => it.Key == BackupEncryption.MetadataKey
        ),
        Since<ServiceQuery>(V1, "SamenessGroup", it => it.SamenessGroup != ""),
        // The KV store.
        Since<KvsRequest>(V1, "TTL", it => it.Ttl != ""),
        Since<TxnKvOp>(V1, "TTL", it => it.Ttl != ""),
        Since<DirEntry>(V1, "TTL", it => it.ExpiresAt is not null),
        // ACLs.
        Since<Session>(FromVersion(ClusterVersions.V2), "Teams", it => it.Teams?.Count > 0),
        Since<AclToken>(Consul1192, "TemplatedPolicies", it => it.TemplatedPolicies?.Count > 0),
        Since<AclRole>(Consul1192, "TemplatedPolicies", it => it.TemplatedPolicies?.Count > 0),
        Since<AclBindingRule>(Consul1192, "the bind type policy", it => it.BindType == "policy"),
        Since<AclBindingRule>(Consul1192, "the bind type templated-policy", it => it.BindType == "templated-policy"),
        Since<AclBindingRule>(Consul1192, "BindVars", it => it.BindVars is not null),
        Since<AclAuthMethod>(V1, "the type oidc", it => it.Type == "oidc"),
        // Praetor's leader drops this field, and a Consul leader would not warn about it.
        Since<AclAuthMethod>(V1, "TokenNameFormat", it => it.TokenNameFormat != ""),
        // Config entries and intentions.
        Kind(Consul1192, ConfigEntryKinds.FileSystemCertificate),
        Kind(V1, ConfigEntryKinds.SamenessGroup),
        Since<ConfigEntry>(V1, "an unknown kind", it => !ConfigEntryKinds.All.Contains(it.Kind)),
        Since<ConfigEntry>(V1, "SamenessGroup", it => SamenessUses.In(it).Any()),
        Since<IntentionSource>(V1, "SamenessGroup", it => it.SamenessGroup != ""),
        Since<Intention>(V1, "SourceSamenessGroup", it => it.SourceSamenessGroup != ""),
        Since<HeaderMatch>(Consul122, "Contains", it => it.Contains != ""),
        Since<HeaderMatch>(Consul122, "IgnoreCase", it => it.IgnoreCase),
        Since<MeshHttp>(Consul122, "HTTP.Incoming", it => it.Incoming is not null),
        // The Consul releases that have this field store false in every mesh config entry. If an older server drops
        // that value, proxies only validate their clusters, as with Consul 1.16.
        Since<MeshConfig>(Consul122, "ValidateClusters", it => it.ValidateClusters is true),
        Since<HttpRequestMatch>(Consul1192, "CaseInsensitive", it => it.CaseInsensitive),
        Since<LinkedService>(Consul1192, "DisableAutoHostRewrite", it => it.DisableAutoHostRewrite),
        Since<RemoteKeySet>(Consul122, "UseSNI", it => it.UseSni),
        Since<ServiceDefaults>(V1, "RateLimits", it => it.RateLimits is not null),
        Since<ServiceDefaults>(Consul122, "MaxRequestHeadersKB", it => it.MaxRequestHeadersKB is not null),
        Since<ProxyDefaults>(V1, "PrioritizeByLocality", it => it.PrioritizeByLocality is { Mode: not "" }),
        Since<ServiceResolver>(V1, "PrioritizeByLocality", it => it.PrioritizeByLocality is { Mode: not "" }),
        Since<ServiceResolver>(V1, "a negative RequestTimeout", it => it.RequestTimeout.Nanoseconds < 0),
        Since<ResolverFailover>(V1, "Policy", it => it.Policy is { Mode: not "" }),
        Extension(Consul1192, EnvoyExtensionRules.OtelAccessLogging),
        Extension(V1, EnvoyExtensionRules.FaultInjection),
        Since<ApiGatewayListener>(V1, "Default", it => it.Default?.Jwt is not null),
        Since<ApiGatewayListener>(V1, "Override", it => it.Override?.Jwt is not null),
        Since<ApiGatewayListener>(Consul122, "MaxRequestHeadersKB", it => it.MaxRequestHeadersKB is not null),
        Since<ApiGatewayTls>(
            Consul1192,
            "file-system-certificate",
            it =>
                it.Certificates?.Any(certificate => certificate.Kind == ConfigEntryKinds.FileSystemCertificate) == true
        ),
        Since<HttpFilters>(Consul1192, "RetryFilter", it => it.RetryFilter is not null),
        Since<HttpFilters>(Consul1192, "TimeoutFilter", it => it.TimeoutFilter is not null),
        Since<HttpFilters>(V1, "JWT", it => it.Jwt is not null),
        Since<HttpRouteRule>(Consul1192, "ResponseFilters", it => it.ResponseFilters.Headers?.Count > 0),
        Since<HttpRouteService>(Consul1192, "ResponseFilters", it => it.ResponseFilters.Headers?.Count > 0),
    ];

    /// <summary><see cref="FeatureSearch"/> reports this for a config entry that it cannot examine.</summary>
    internal static ClusterFeature Undecodable { get; } =
        Since<ConfigEntry>(V1, "fields that cannot be decoded", _ => true);

    private static bool IsInMesh(NodeService service) => service.Kind != ServiceKinds.Typical || service.Connect.Native;

    private static bool FollowsUnnamedSessions(HealthCheck? check) =>
        check is { Type: "session", Definition.SessionName: "" };

    internal static bool Stores(string verb) => verb is TxnVerb.Set or TxnVerb.Cas;

    /// <summary>Praetor.Generators reads the type argument of each call, and generates the search for that type.</summary>
    private static ClusterFeature Since<T>(FeatureLevel level, string name, Func<T, bool> isUsedBy) =>
        new(level, name, typeof(T), record => isUsedBy((T)record));

    private static ClusterFeature Kind(FeatureLevel level, string kind) =>
        Since<ConfigEntry>(level, $"the kind {kind}", it => it.Kind == kind);

    private static ClusterFeature Extension(FeatureLevel level, string name) =>
        Since<EnvoyExtension>(level, name, it => it.Name == name);
}
