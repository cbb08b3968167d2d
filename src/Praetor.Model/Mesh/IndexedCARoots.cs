using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The reply of <c>ConnectCA.Roots</c>.</summary>
[WireRecord]
public sealed partial record IndexedCARoots : QueryMeta
{
    /// <summary>The <see cref="CARoot.ID"/> of the active root.</summary>
    public string ActiveRootID { get; init; } = "";

    /// <summary>The host of all SPIFFE IDs of the cluster; empty without a certificate authority.</summary>
    public string TrustDomain { get; init; } = "";

    /// <summary>In the order of their IDs.</summary>
    public IReadOnlyList<CARoot>? Roots { get; init; }
}
