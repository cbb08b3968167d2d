using Praetor.Consensus.Driver;
using Praetor.Model.Membership;
using Praetor.Model.Versions;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Versions;

/// <summary>Finds what keeps the cluster version from rising. Thread-safe, and never waits.</summary>
internal sealed class VersionLimits(StateStore store, RaftNode raft, ServerDirectory directory)
{
    public VersionRecord Stored => store.View().ClusterVersion;

    /// <summary>The version to which the leader may raise the cluster now.</summary>
    public int Attainable => Lowest(ListLimitsForRaising());

    /// <summary>The highest version whose features a write may use now.</summary>
    public int Usable => Math.Max(Attainable, Math.Min(Stored.Version, Lowest(ListClusterLimits())));

    /// <summary>Whether a Consul server of any datacenter may receive a config entry that is written now.</summary>
    public bool MayReachConsul =>
        Lowest(ListLimitsForRaising().Concat(ListOtherDatacenterLimits())) == ClusterVersions.Consul;

    public static int Lowest(IEnumerable<VersionLimit> limits) =>
        limits.Select(static it => it.Version).Append(ClusterVersions.Latest).Min();

    /// <summary>
    /// Returns the limits of an operator's hold and of all Raft peers, including those that are down.
    /// </summary>
    public IEnumerable<VersionLimit> ListClusterLimits()
    {
        var stored = Stored;
        if (stored.IsHeld)
        {
            yield return new VersionLimit(
                stored.Version,
                FormattableString.Invariant($"an operator holds the cluster at version {stored.Version}"),
                "To release the hold, run `praetor operator cluster-version -release`"
            );
        }

        foreach (var peer in raft.View.Configuration.Servers)
        {
            // Every peer supported the stored version when it was added or when the version rose.
            yield return directory.Find(peer) is { } known
                ? VersionLimit.From(known.Server)
                : new VersionLimit(
                    stored.Version,
                    $"the version of the Raft peer at {peer.Address} is unknown",
                    "Start the missing server, or run `praetor operator raft remove-peer`"
                );
        }
    }

    /// <summary>
    /// Returns the limits for raising the version. They include servers that are not Raft peers yet, so that the
    /// version stays low while such a server joins.
    /// </summary>
    public IEnumerable<VersionLimit> ListLimitsForRaising() =>
        ListClusterLimits()
            .Concat(
                directory
                    .ListPeersAndCandidates()
                    .Where(static it => it.IsAlive)
                    .Select(static it => VersionLimit.From(it.Server))
            );

    public IEnumerable<VersionLimit> ListOtherDatacenterLimits() =>
        directory
            .Datacenters()
            .Skip(1)
            .SelectMany(directory.GetServers)
            .Select(static it => VersionLimit.From(it.Server));

    public IEnumerable<ServerMember> AliveServers() =>
        directory
            .Own()
            .Where(it => it.IsAlive && !directory.IsInOtherCluster(it.Server))
            .Select(static it => it.Server);
}
