using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>
/// Log entry 21, which changes nothing. Its index becomes that of a leaf, so that clients can wait for a newer one.
/// </summary>
[WireRecord]
public sealed partial record CALeafRequest : WriteRequest
{
    /// <summary>Always <c>increment-index</c>.</summary>
    public string Op { get; init; } = "";

    /// <summary>Where the leaf was signed.</summary>
    public string Datacenter { get; init; } = "";
}
