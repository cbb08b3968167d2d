using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>A read of something that belongs to one node.</summary>
[WireRecord]
public sealed partial record NodeSpecificRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The node's name or ID.</summary>
    public string Node { get; init; } = "";

    /// <summary>The peer the node was imported from, or empty for a local node.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>Whether central configuration is merged into the services.</summary>
    public bool MergeCentralConfig { get; init; }
}
