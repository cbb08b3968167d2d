using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Sessions;

/// <summary>
/// Reads or renews one session (<c>Session.Get</c>, <c>Session.Renew</c>), or reads all (<c>Session.List</c>).
/// </summary>
[WireRecord]
public sealed partial record SessionSpecificRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    public string SessionID { get; init; } = "";

    /// <summary>The ID of the session, in the field that old clients send.</summary>
    public string Session { get; init; } = "";
}
