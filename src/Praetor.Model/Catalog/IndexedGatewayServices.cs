using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Catalog.GatewayServices</c>.</summary>
[WireRecord]
public sealed partial record IndexedGatewayServices : QueryMeta
{
    /// <summary>The services behind the gateway.</summary>
    public IReadOnlyList<GatewayService>? Services { get; init; }
}
