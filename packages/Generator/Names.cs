using System.Text.RegularExpressions;

namespace Praetor.Packages.Generator;

/// <summary>Translates the names of the OpenAPI file into those of the client.</summary>
internal static partial class Names
{
    // Schemas with the same class are merged. Other entries replace names that are too general for a library.
    private static readonly Dictionary<string, string> Classes = new()
    {
        ["AclAuthMethodStub"] = "AclAuthMethodSummary",
        ["AclPolicyStub"] = "AclPolicySummary",
        ["AclTokenStub"] = "AclToken",
        ["AgentHealthCheck"] = "CheckResult",
        ["AgentService"] = "ServiceInstance",
        ["AutopilotConfig"] = "AutopilotConfiguration",
        ["CheckDefinition"] = "CheckRegistration",
        ["CheckServiceNode"] = "ServiceEntry",
        ["CheckType"] = "ServiceCheckRegistration",
        ["Coordinate"] = "NodeCoordinate",
        ["DefinedCheck"] = "ExternalCheckCandidate",
        ["DestinationConfig"] = "ServiceDestination",
        ["DirEntry"] = "KeyValueEntry",

        ["Gauge"] = "MetricGauge",
        ["HealthCheck"] = "CheckResult",
        ["HealthCheckDefinition"] = "CatalogCheckDefinition",
        ["IssuedCert"] = "LeafCertificate",
        ["Member"] = "GossipMember",
        ["MeshConfig"] = "Mesh",
        ["Metrics"] = "AgentMetrics",
        ["Node"] = "CatalogNode",
        ["NodeService"] = "ServiceInstance",
        ["ObjectId"] = "CreateResult",
        ["PreparedQueryExecuteResponse"] = "PreparedQueryResult",
        ["QueryFailoverOptions"] = "QueryFailover",
        ["RegisterRequest"] = "CatalogRegistration",
        ["ServiceDefinition"] = "SidecarRegistration",
        ["ServiceName"] = "ServiceReference",
        ["ServiceNode"] = "CatalogService",
        ["Session"] = "SessionEntry",
        ["StoredBackupPlan"] = "BackupPlan",
        ["Upstream"] = "ProxyUpstream",
        ["UpstreamConfig"] = "UpstreamSettings",
        ["UpstreamConfiguration"] = "UpstreamDefaultsAndOverrides",
        ["Weights"] = "ServiceWeights",
    };

    private static readonly Dictionary<string, string> Parameters = new()
    {
        ["accessor"] = "accessorId",
        ["acquire"] = "sessionId",
        ["release"] = "sessionId",
        ["authmethod"] = "authMethod",
        ["cas"] = "modifyIndex",
        ["compile-dc"] = "compileDatacenter",
        ["logjson"] = "json",
        ["loglevel"] = "level",
        ["servicename"] = "serviceName",
    };

    public static string ToClassName(string schema) => Classes.GetValueOrDefault(schema, schema);

    public static string GetProperty(string type, string field) =>
        (type, field) switch
        {
            ("CatalogNode", "Node") or ("ServiceInstance", "Service") => "Name",
            ("CatalogService", "ID" or "Address" or "TaggedAddresses") => $"Node{Pascal(field)}",
            _ => Pascal(field),
        };

    public static string ToParameterName(string name) =>
        Parameters.GetValueOrDefault(name) ?? Camel(string.Concat(name.Split('-', '_').Select(Pascal)));

    /// <summary>For example, <c>TLSServerName</c> becomes <c>TlsServerName</c>, and <c>CAFile</c> stays.</summary>
    public static string Pascal(string name) =>
        Acronym()
            .Replace(
                char.ToUpperInvariant(name[0]) + name[1..],
                static it =>
                    it.Value.TrimEnd('s') is { Length: 2 } and not "ID"
                        ? it.Value
                        : it.Value[0] + it.Value[1..].ToLowerInvariant()
            );

    public static string Camel(string name) => char.ToLowerInvariant(name[0]) + name[1..];

    /// <summary>For example, <c>AclToken</c> becomes <c>token</c>.</summary>
    public static string ToBodyName(string type) => Camel(type[type.AsSpan().LastIndexOfAnyInRange('A', 'Z')..]);

    [GeneratedRegex("[A-Z]{2,}s?(?![a-z])")]
    private static partial Regex Acronym();
}
