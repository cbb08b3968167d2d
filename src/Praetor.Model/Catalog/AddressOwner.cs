using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>Looks up the node or service that has an address (<c>Praetor.AddressOwner</c>).</summary>
[WireRecord]
public sealed partial record AddressOwnerRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The IP address whose owner is looked up.</summary>
    public string Address { get; init; } = "";
}

/// <summary>The node that has an address or, if no node has it, the service. Both may be absent.</summary>
[WireRecord]
public sealed partial record AddressOwner : QueryMeta
{
    /// <summary>The first node with the address, by name.</summary>
    public Node? Node { get; init; }

    /// <summary>The name of the first service with an instance at the address; empty if a node has it.</summary>
    public string Service { get; init; } = "";
}
