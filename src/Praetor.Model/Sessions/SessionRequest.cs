using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Sessions;

/// <summary>Creates or destroys a session (<c>Session.Apply</c>, log entry 3). The reply is its ID.</summary>
[WireRecord]
public sealed partial record SessionRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>One of the constants of <see cref="SessionOp"/>.</summary>
    public string Op { get; init; } = "";

    /// <summary>The session, or only its ID to destroy it.</summary>
    public Session Session { get; init; } = Session.Empty;
}
