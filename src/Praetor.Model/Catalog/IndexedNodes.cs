using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Catalog.ListNodes</c>.</summary>
[WireRecord]
public sealed partial record IndexedNodes : QueryMeta
{
    public IReadOnlyList<Node>? Nodes { get; init; }
}
