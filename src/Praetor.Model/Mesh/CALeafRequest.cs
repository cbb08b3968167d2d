using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>
/// Log entry 21, which changes nothing. A leaf certificate takes its index, so that clients can wait for a newer
/// certificate.
/// </summary>
[WireRecord]
public sealed partial record CALeafRequest : WriteRequest
{
    /// <summary>Always <c>increment-index</c>.</summary>
    public string Op { get; init; } = "";

    /// <summary>The datacenter that signed the leaf certificate.</summary>
    public string Datacenter { get; init; } = "";
}
