namespace Praetor.Model.Versions;

/// <summary>
/// The cluster versions. A version is a set of replicated features that every Raft peer supports. See
/// docs/decisions/0016-a-cluster-version.md.
/// </summary>
public static class ClusterVersions
{
    /// <summary>
    /// Every Consul release, which <see cref="FeatureLevel"/> distinguishes. This is also the version of a state that has
    /// no version record.
    /// </summary>
    public const int Consul = 0;

    /// <summary>The features of Praetor 1.0.</summary>
    public const int V1 = 1;

    /// <summary>
    /// Stores the teams of sessions, and applies some commands differently than Consul does. An invalid <c>cas</c> or an
    /// evaded lock delay fails its transaction, and a proxy keeps the virtual IP of its service.
    /// </summary>
    public const int V2 = 2;

    /// <summary>The highest version that this executable supports.</summary>
    public const int Latest = V2;
}
