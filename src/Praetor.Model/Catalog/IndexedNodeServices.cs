using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Catalog.NodeServices</c>.</summary>
[WireRecord]
public sealed partial record IndexedNodeServices : QueryMeta
{
    /// <summary>The node and its instances; null for an unknown node.</summary>
    public NodeServices? NodeServices { get; init; }
}
