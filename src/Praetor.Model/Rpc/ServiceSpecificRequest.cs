using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Rpc;

/// <summary>A read of something that belongs to one service.</summary>
[WireRecord]
public sealed partial record ServiceSpecificRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The peer the service was imported from, or empty for a local service.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>The sameness group to fail over in; servers of Consul 1.16 ignore it.</summary>
    [WireField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";

    /// <summary>Only instances on nodes with all of these metadata pairs.</summary>
    public IReadOnlyDictionary<string, string>? NodeMetaFilters { get; init; }

    public string ServiceName { get; init; } = "";

    /// <summary>Only instances of this kind. Not every method uses this field.</summary>
    public string ServiceKind { get; init; } = "";

    /// <summary>Only instances with this tag: the old form of <see cref="ServiceTags"/>.</summary>
    public string ServiceTag { get; init; } = "";

    /// <summary>Only instances with all of these tags.</summary>
    public IReadOnlyList<string>? ServiceTags { get; init; }

    /// <summary>Only instances with this address.</summary>
    public string ServiceAddress { get; init; } = "";

    /// <summary>
    /// Whether the server may ignore tagged addresses when it looks for <see cref="ServiceAddress"/>, and so use an
    /// index instead of reading all services. Consul lacks this field and ignores it.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public bool IgnoreTaggedAddresses { get; init; }

    /// <summary>Whether to filter by the tags.</summary>
    public bool TagFilter { get; init; }

    /// <summary>
    /// 0 selects all instances, 1 excludes critical instances, and 2 selects passing instances. Consul 1.16 lacks this
    /// field.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public int HealthFilterType { get; init; }

    /// <summary>Where the read comes from.</summary>
    public QuerySource Source { get; init; } = QuerySource.Empty;

    /// <summary>Whether to return the instances that accept the service's mesh traffic.</summary>
    public bool Connect { get; init; }

    /// <summary>Whether to return the ingress gateways that expose the service.</summary>
    public bool Ingress { get; init; }

    /// <summary>Whether central configuration is merged into the services.</summary>
    public bool MergeCentralConfig { get; init; }

    public ServiceKey Service => new(ServiceName, PeerName);
}
