using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>An instance with its node and all checks that decide about it.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record CheckServiceNode
{
    /// <summary>The node on which the instance runs.</summary>
    public Node? Node { get; init; }

    /// <summary>The registration of the service instance.</summary>
    /// <remarks>Null where only the node is meant.</remarks>
    public NodeService? Service { get; init; }

    /// <summary>The health checks of the node and of the instance.</summary>
    public IReadOnlyList<HealthCheck>? Checks { get; init; }
}
