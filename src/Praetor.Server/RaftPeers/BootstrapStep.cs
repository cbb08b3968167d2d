using Praetor.Consensus;

namespace Praetor.Server.RaftPeers;

/// <summary>The next step of a server that waits to bootstrap a cluster with <c>bootstrap_expect</c>. Pure.</summary>
internal abstract record BootstrapStep
{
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
    /// <param name="Servers">The servers, this one included, in the order of the configuration.</param>
    internal sealed record QueryServers(IReadOnlyList<GossipServer> Servers) : BootstrapStep
    {
        /// <summary>
        /// The initial Raft configuration. Every bootstrapping server writes the same configuration as its first log
        /// entry.
        /// </summary>
        public ServerConfiguration Configuration =>
            new([
                .. Servers.Select(static it => new RaftServer(
                    it.Id,
                    it.Address,
                    it.Server.IsReadReplica ? Suffrage.NonVoter : Suffrage.Voter
                )),
            ]);
    }

    /// <summary>Chooses the next step, based on the servers that are alive.</summary>
    /// <param name="members">The servers of the datacenter, from <see cref="GossipServer.From"/>.</param>
    /// <param name="local">This server.</param>
    /// <param name="expect">How many voters this server expects (<c>bootstrap_expect</c>).</param>
    public static BootstrapStep Next(IReadOnlyList<GossipServer> members, ServerId local, int expect)
    {
        var alive = members.Where(static it => it.IsAlive).ToList();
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

        var voters = alive.Count(static it => !it.Server.IsReadReplica);
        return voters >= expect && alive.Exists(it => it.Id == local) ? new QueryServers(alive) : new Wait();
    }
}
