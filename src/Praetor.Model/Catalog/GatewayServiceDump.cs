using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Internal.GatewayServiceDump</c>.</summary>
[WireRecord]
public sealed partial record GatewayServiceDump : QueryMeta
{
    public IReadOnlyList<GatewayInstance>? Dump { get; init; }
}

/// <summary>
/// An instance behind a gateway. A service without instances has one record whose node and service are null.
/// </summary>
[WireRecord]
public sealed partial record GatewayInstance
{
    public Node? Node { get; init; }

    public NodeService? Service { get; init; }

    public IReadOnlyList<HealthCheck>? Checks { get; init; }

    public GatewayService? GatewayService { get; init; }
}
