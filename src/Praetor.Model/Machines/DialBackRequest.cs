using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Machines;

/// <summary>The request of <c>Machine.DialBack</c>. The token is the agent token that the node has got at its join.</summary>
[WireRecord]
public sealed partial record DialBackRequest : WriteRequest
{
    public string Node { get; init; } = "";

    /// <summary>The IP address and the port that the node will advertise for gossip.</summary>
    public string Address { get; init; } = "";
}
