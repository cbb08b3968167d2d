using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Model.Membership;

/// <summary>
/// Recognizes a Raft cluster that was restored from a snapshot of another one. The two clusters have different Raft
/// cluster IDs, but the same trust domain and a common signing key. Pure.
/// </summary>
/// <remarks>
/// The trust domain alone proves nothing. An empty server gets it too, from the primary datacenter or from the setting
/// <c>cluster_id</c>, but creates a key of its own.
/// </remarks>
public static class ClusterOrigin
{
    /// <summary>
    /// Returns the trust domain and the IDs of the signing keys, separated by spaces. Returns an empty string for a
    /// cluster without a CA, and null if the call has failed.
    /// </summary>
    /// <param name="result">A server's response to <see cref="CAMethods.Roots"/>.</param>
    public static string? Read(RpcResult<IndexedCARoots> result)
    {
        if (!result.TryGet(out var reply, out var error))
        {
            return error.Code is RpcErrorCode.NotReady or RpcErrorCode.FeatureDisabled ? "" : null;
        }

        return reply.Roots is { Count: > 0 } roots
            ? string.Join(' ', roots.Select(static it => it.SigningKeyID).Prepend(reply.TrustDomain))
            : "";
    }

    /// <summary>Whether one cluster is known to be a copy of the other.</summary>
    public static bool AreSame(string? one, string? other) =>
        one?.Split(' ') is [var domain, .. var keys]
        && other?.Split(' ') is [var otherDomain, .. var otherKeys]
        && domain == otherDomain
        && keys.Intersect(otherKeys).Any();
}
