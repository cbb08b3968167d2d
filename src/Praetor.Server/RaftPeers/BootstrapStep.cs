using Praetor.Consensus;

namespace Praetor.Server.RaftPeers;

/// <summary>The next step of a server that waits to bootstrap a cluster. Pure.</summary>
internal abstract record BootstrapStep
{
    // More servers may arrive than expected. For example, three servers with bootstrap_expect=2 could otherwise bootstrap
    // two overlapping clusters.
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(1);

    // Servers that would each bootstrap alone, such as development agents that start together, do so one after another.
    // The later ones then find the cluster of the first.
    private static readonly TimeSpan Stagger = TimeSpan.FromMilliseconds(500);

    /// <summary>Too few voters are alive.</summary>
    internal sealed record Wait : BootstrapStep;

    /// <summary>
    /// The servers' settings conflict. The cluster is not bootstrapped until an operator corrects them.
    /// </summary>
    /// <param name="Reason">The message to log.</param>
    /// <param name="Member">The server with the conflicting setting.</param>
    internal sealed record Reject(string Reason, string Member) : BootstrapStep;

    /// <summary>
    /// Enough voters are alive. The server now queries each of them for its Raft peers, and bootstraps the cluster if
    /// none has any.
    /// </summary>
    /// <param name="Servers">The other servers that are alive.</param>
    /// <param name="Configuration">
    /// The initial Raft configuration. Every bootstrapping server writes the same configuration as its first log entry.
    /// </param>
    /// <param name="Delay">How long the servers must have been the same before this server queries them.</param>
    internal sealed record QueryServers(
        IReadOnlyList<GossipServer> Servers,
        ServerConfiguration Configuration,
        TimeSpan Delay
    ) : BootstrapStep;

    /// <summary>Chooses the next step, based on the servers that are alive.</summary>
    /// <param name="members">The servers of the datacenter, from <see cref="GossipServer.From"/>.</param>
    /// <param name="local">This server.</param>
    /// <param name="expect">How many voters this server expects. With 1, it bootstraps the cluster alone.</param>
    public static BootstrapStep Next(IReadOnlyList<GossipServer> members, RaftServer local, int expect)
    {
        var alive = members.Where(static it => it.IsAlive).ToList();
        var others = alive.FindAll(it => it.Id != local.Id);
        if (expect == 1)
        {
            var place = others.Count(it => it.Server.Expect == 0 && ServerId.Ordinal.Compare(it.Id, local.Id) < 0);
            return new QueryServers(others, new([local]), Stagger * place);
        }

        // A server without bootstrap_expect (0) was started to join a cluster, so it is no conflict.
        if (alive.Find(it => it.Server.Expect != 0 && it.Server.Expect != expect) is { } other)
        {
            return new Reject(
                "Member has a conflicting expect value. All nodes should expect the same number.",
                $"{other} expects {other.Server.Expect}, this server expects {expect}"
            );
        }

        if (alive.Find(static it => it.Server.IsBootstrap) is { } bootstrap)
        {
            return new Reject("Member has bootstrap mode. Expect disabled.", bootstrap.ToString());
        }

        if (alive.GroupBy(static it => it.Id).FirstOrDefault(static it => it.Count() > 1) is { } twins)
        {
            return new Reject("Members have the same node ID.", string.Join(", ", twins));
        }

        var raftPeers = new ServerConfiguration([
            .. alive.Select(static it => new RaftServer(
                it.Id,
                it.Address,
                it.Server.IsReadReplica ? Suffrage.NonVoter : Suffrage.Voter
            )),
        ]);
        return raftPeers.VoterCount >= expect && raftPeers.Find(local.Id) is not null
            ? new QueryServers(others, raftPeers, SettlingTime)
            : new Wait();
    }
}
