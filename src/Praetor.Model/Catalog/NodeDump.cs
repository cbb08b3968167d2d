using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>
/// A node with all its services and checks. The other fields are those of <see cref="Catalog.Node"/>.
/// </summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record NodeDump
{
    public string ID { get; init; } = "";

    public string Node { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    public string Address { get; init; } = "";

    public IReadOnlyDictionary<string, string>? TaggedAddresses { get; init; }

    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    public IReadOnlyList<NodeService>? Services { get; init; }

    /// <summary>The checks of the node and of its services.</summary>
    public IReadOnlyList<HealthCheck>? Checks { get; init; }
}

/// <summary>The reply of <c>Internal.NodeDump</c> and <c>Internal.NodeInfo</c>.</summary>
[WireRecord]
public sealed partial record IndexedNodeDump : QueryMeta
{
    public IReadOnlyList<NodeDump>? Dump { get; init; }

    /// <summary>The nodes of peers; only servers of Consul send any.</summary>
    public IReadOnlyList<NodeDump>? ImportedDump { get; init; }
}
