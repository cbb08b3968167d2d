using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A node with its instances by ID.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record NodeServices
{
    /// <summary>The registration of the node.</summary>
    public Node? Node { get; init; }

    /// <summary>The service instances on the node, by their IDs.</summary>
    public IReadOnlyDictionary<string, NodeService>? Services { get; init; }
}
