using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>Answers <c>Internal.GatewayServiceDump</c>.</summary>
[WireRecord]
public sealed partial record GatewayServiceDump : QueryMeta
{
    public IReadOnlyList<GatewayInstance>? Dump { get; init; }
}

/// <summary>
/// An instance behind a gateway. A service without instances has one of these without node and service.
/// </summary>
[WireRecord]
public sealed partial record GatewayInstance
{
    public Node? Node { get; init; }

    public NodeService? Service { get; init; }

    public IReadOnlyList<HealthCheck>? Checks { get; init; }

    public GatewayService? GatewayService { get; init; }
}
