using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Catalog.ServiceList</c>.</summary>
[WireRecord]
public sealed partial record IndexedServiceList : QueryMeta
{
    public IReadOnlyList<ServiceName>? Services { get; init; }
}
