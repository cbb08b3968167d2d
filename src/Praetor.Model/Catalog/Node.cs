using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A host, or an external address, on which services run.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record Node : IRaftIndexed
{
    /// <summary>The UUID of the node, which stays the same if the node is renamed. The ID can be empty.</summary>
    [JsonField(GoType = "types.NodeID")]
    public string ID { get; init; } = "";

    /// <summary>The name of the node. Names that differ only in case mean the same node.</summary>
    [FieldName("Node")]
    public string Name { get; init; } = "";

    /// <summary>The IP address or DNS name of the node.</summary>
    public string Address { get; init; } = "";

    /// <summary>The datacenter of the node.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>
    /// The cluster peer from which the object was imported. The name is empty for an object of the local cluster.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    /// <summary>Additional addresses of the node, with keys such as <c>lan</c> and <c>wan</c>.</summary>
    public IReadOnlyDictionary<string, string>? TaggedAddresses { get; init; }

    /// <summary>The node's metadata, as key/value pairs that queries can filter by.</summary>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>The region and zone in which the node runs.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public Locality? Locality { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
