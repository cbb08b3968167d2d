using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A service instance with its node and all checks that determine its health.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record CheckServiceNode
{
    /// <summary>The node on which the instance runs.</summary>
    public Node? Node { get; init; }

    /// <summary>The registration of the service instance.</summary>
    /// <remarks>It is null if the record describes only a node.</remarks>
    public NodeService? Service { get; init; }

    /// <summary>The health checks of the node and of the instance.</summary>
    public IReadOnlyList<HealthCheck>? Checks { get; init; }
}
