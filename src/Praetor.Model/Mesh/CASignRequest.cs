using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>Asks for a leaf, or for the intermediate of a secondary datacenter.</summary>
[WireRecord]
public sealed partial record CASignRequest : WriteRequest, IServerRequest
{
    /// <inheritdoc/>
    public string Datacenter { get; init; } = "";

    /// <summary>The signing request, in PEM.</summary>
    public string CSR { get; init; } = "";
}
