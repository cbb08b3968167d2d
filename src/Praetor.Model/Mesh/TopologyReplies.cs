using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The reply of <c>Internal.ServiceTopology</c>.</summary>
[WireRecord]
public sealed partial record IndexedServiceTopology : QueryMeta
{
    public ServiceTopology? ServiceTopology { get; init; }

    /// <summary>Repeats <see cref="QueryMeta.ResultsFilteredByAcls"/>, but is also sent to anonymous callers.</summary>
    [FieldName("FilteredByACLs")]
    public bool FilteredByAcls { get; init; }
}

/// <summary>The upstreams and downstreams of one service. The maps are keyed by service name.</summary>
[WireRecord]
public sealed partial record ServiceTopology
{
    /// <summary>The instances and proxies of the services that it calls.</summary>
    public IReadOnlyList<CheckServiceNode>? Upstreams { get; init; }

    public IReadOnlyList<CheckServiceNode>? Downstreams { get; init; }

    public IReadOnlyDictionary<string, IntentionSummary>? UpstreamDecisions { get; init; }

    public IReadOnlyDictionary<string, IntentionSummary>? DownstreamDecisions { get; init; }

    /// <summary>Why each service is an upstream: one of <see cref="TopologySources"/>.</summary>
    public IReadOnlyDictionary<string, string>? UpstreamSources { get; init; }

    public IReadOnlyDictionary<string, string>? DownstreamSources { get; init; }

    /// <summary>The protocol of the service; empty for a gateway without a config entry.</summary>
    public string MetricsProtocol { get; init; } = "";

    /// <summary>Whether the service has proxies, and all of them are transparent.</summary>
    public bool TransparentProxy { get; init; }
}

/// <summary>Consul's reasons why a service is an upstream or a downstream of another.</summary>
public static class TopologySources
{
    public const string Registration = "proxy-registration";
    public const string SpecificIntention = "specific-intention";
    public const string WildcardIntention = "wildcard-intention";
    public const string DefaultAllow = "default-allow";

    /// <summary>An upstream without instances that has a router, splitter or resolver.</summary>
    public const string RoutingConfig = "routing-config";
}

/// <summary>What intentions say about the connections from one service to another.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record IntentionSummary
{
    /// <summary>False if the intention has permissions.</summary>
    public bool Allowed { get; init; }

    public bool HasPermissions { get; init; }

    /// <summary>The metadata <c>external-source</c> of the intention.</summary>
    public string ExternalSource { get; init; } = "";

    /// <summary>Whether an intention without a wildcard decides.</summary>
    public bool HasExact { get; init; }

    public bool DefaultAllow { get; init; }
}

/// <summary>The reply of <c>Internal.PeeredUpstreams</c>.</summary>
[WireRecord]
public sealed partial record IndexedPeeredServices : QueryMeta
{
    public IReadOnlyList<PeeredServiceName>? Services { get; init; }
}

/// <summary>The reply of <c>Internal.ExportedPeeredServices</c>.</summary>
[WireRecord]
public sealed partial record IndexedExportedServices : QueryMeta
{
    /// <summary>By the name of the peer.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<ServiceName>?>? Services { get; init; }
}
