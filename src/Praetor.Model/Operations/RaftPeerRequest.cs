using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>
/// Removes a Raft peer (<c>Operator.RaftRemovePeerByID</c> and <c>ByAddress</c>), or gives it the leadership.
/// </summary>
[WireRecord]
public sealed partial record RaftPeerRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Host and port of the server; empty if it is named by <see cref="ID"/>.</summary>
    public string Address { get; init; } = "";

    /// <summary>The ID of the server; empty if it is named by <see cref="Address"/>, or for any server.</summary>
    public string ID { get; init; } = "";
}
