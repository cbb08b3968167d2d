using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>Requests a leaf certificate, or the intermediate certificate of a secondary datacenter.</summary>
[WireRecord]
public sealed partial record CASignRequest : WriteRequest, IServerRequest
{
    /// <inheritdoc/>
    public string Datacenter { get; init; } = "";

    /// <summary>The signing request, in PEM.</summary>
    public string CSR { get; init; } = "";
}
