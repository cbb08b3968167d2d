using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Peerings;

/// <summary>A read of one peering, of its trust bundle, or of all peerings.</summary>
[WireRecord]
public sealed partial record PeeringQuery : QueryOptions
{
    /// <summary>This cluster's name for the peer; empty in a list.</summary>
    public string Name { get; init; } = "";
}

/// <summary>The reply of <see cref="PeeringMethods.Read"/>.</summary>
[WireRecord]
public sealed partial record IndexedPeering : QueryMeta
{
    /// <summary>Null if no peering has the name.</summary>
    public PeeringDetails? Peering { get; init; }
}

/// <summary>The reply of <see cref="PeeringMethods.List"/>.</summary>
[WireRecord]
public sealed partial record IndexedPeerings : QueryMeta
{
    public IReadOnlyList<PeeringDetails>? Peerings { get; init; }
}
