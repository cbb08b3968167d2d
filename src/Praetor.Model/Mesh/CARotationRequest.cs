using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>Asks the leader to replace the active root certificate by one with a new private key.</summary>
[WireRecord]
public sealed partial record CARotationRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>The root certificate to replace. Naming it keeps a repeated request from rotating twice.</summary>
    public string RootID { get; init; } = "";
}
