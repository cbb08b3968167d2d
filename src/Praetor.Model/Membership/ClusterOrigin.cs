using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Model.Membership;

/// <summary>
/// Recognizes a Raft cluster that was restored from a snapshot of another one. The two clusters have different Raft
/// cluster IDs, but the same trust domain. Pure.
/// </summary>
public static class ClusterOrigin
{
    /// <summary>Returns the origin, an empty string for a cluster without a CA, or null if the call has failed.</summary>
    /// <param name="result">A server's response to <see cref="CAMethods.Roots"/>.</param>
    /// <param name="isSecondary">Whether the server's datacenter is not the primary datacenter.</param>
    public static string? Read(RpcResult<IndexedCARoots> result, bool isSecondary)
    {
        if (!result.TryGet(out var roots, out var error))
        {
            return error.Code is RpcErrorCode.NotReady or RpcErrorCode.FeatureDisabled ? "" : null;
        }

        if (roots.Roots?.FirstOrDefault(it => it.ID == roots.ActiveRootID) is not { } active)
        {
            return "";
        }

        // Even an empty server of a secondary datacenter gets the trust domain from the primary datacenter. Only a
        // snapshot also gives it the key of the datacenter's intermediate certificate.
        return isSecondary ? $"{roots.TrustDomain} {active.SigningKeyID}" : roots.TrustDomain;
    }

    /// <summary>Whether one cluster is known to be a copy of the other.</summary>
    public static bool AreSame(string? one, string? other) => one is { Length: > 0 } && one == other;
}
