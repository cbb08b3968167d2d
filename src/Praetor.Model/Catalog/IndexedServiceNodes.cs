using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Catalog.ServiceNodes</c>.</summary>
[WireRecord]
public sealed partial record IndexedServiceNodes : QueryMeta
{
    public IReadOnlyList<ServiceNode>? ServiceNodes { get; init; }
}
