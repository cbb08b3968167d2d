using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A node with its instances in a list.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record NodeServiceList
{
    /// <summary>The node, or null if the node does not exist.</summary>
    public Node? Node { get; init; }

    /// <summary>The service instances on the node.</summary>
    public IReadOnlyList<NodeService>? Services { get; init; }
}
