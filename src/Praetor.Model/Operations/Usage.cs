using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>Asks how many services and nodes there are (<c>Operator.Usage</c>).</summary>
[WireRecord]
public sealed partial record UsageRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Only nodes with all of these metadata pairs; has no effect here, as in Consul.</summary>
    public IReadOnlyDictionary<string, string>? NodeMetaFilters { get; init; }

    /// <summary>Where the request comes from.</summary>
    public QuerySource Source { get; init; } = QuerySource.Empty;

    /// <summary>Has no effect here.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>Whether all datacenters are counted.</summary>
    [FieldName("Global")]
    public bool IsGlobal { get; init; }
}

/// <summary>How many services and nodes there are, by datacenter.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record UsageReply : QueryMeta
{
    /// <summary>The counts of each datacenter, by datacenter name.</summary>
    public IReadOnlyDictionary<string, ServiceUsage>? Usage { get; init; }
}

/// <summary>How many services and nodes a datacenter has.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ServiceUsage
{
    /// <summary>The number of distinct service names.</summary>
    public int Services { get; init; }

    /// <summary>The number of service instances.</summary>
    public int ServiceInstances { get; init; }

    /// <summary>
    /// The number of instances in the service mesh, for each kind of proxy or gateway and for <c>connect-native</c>.
    /// </summary>
    public IReadOnlyDictionary<string, int>? ConnectServiceInstances { get; init; }

    /// <summary>The number of instances without proxies, gateways and the <c>consul</c> service.</summary>
    public int BillableServiceInstances { get; init; }

    /// <summary>The number of nodes in the catalog.</summary>
    public int Nodes { get; init; }
}
