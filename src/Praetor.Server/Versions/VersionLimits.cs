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

    /// <summary>The level to which the leader may raise the cluster now.</summary>
    public FeatureLevel Attainable => Lowest(ListLimitsForRaising());

    /// <summary>The highest level whose features a write may use now.</summary>
    public FeatureLevel Usable =>
        FeatureLevel.Max(Attainable, FeatureLevel.Min(Stored.Level, Lowest(ListClusterLimits())));

    /// <summary>Whether a Consul server of any datacenter may receive a config entry that is written now.</summary>
    public bool MayReachConsul =>
        Lowest(ListLimitsForRaising().Concat(ListOtherDatacenterLimits())).Version == ClusterVersions.Consul;

    public static FeatureLevel Lowest(IEnumerable<VersionLimit> limits) =>
        limits.Select(static it => it.Level).Append(FeatureLevel.Latest).Min();

    /// <summary>
    /// Returns the limits of an operator's hold and of all Raft peers, including those that are down.
    /// </summary>
    public IEnumerable<VersionLimit> ListClusterLimits()
    {
        var stored = Stored;
        if (stored.IsHeld)
        {
            yield return new VersionLimit(
                stored.Level,
                $"an operator holds the cluster at {stored.Level}",
                "To release the hold, run `praetor operator cluster-version -release`"
            );
        }

        foreach (var peer in raft.View.Configuration.Servers)
        {
            // Every peer supported the stored version when it was added or when the version rose.
            yield return directory.Find(peer) is { } known
                ? VersionLimit.From(known.Server)
                : new VersionLimit(
                    stored.Level,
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
