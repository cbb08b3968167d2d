using Praetor.Consensus;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.Server.RaftPeers;

namespace Praetor.Server.Autopilot;

/// <summary>The replication progress that a Raft peer last reported.</summary>
/// <param name="LastContact">
/// The time since its last contact with the leader; zero on the leader, null before the first.
/// </param>
/// <param name="LastTerm">The term of its last entry.</param>
/// <param name="LastIndex">The index of its last entry.</param>
internal readonly record struct RaftProgress(
    GoDuration? LastContact,
    ulong LastTerm,
    ulong LastIndex,
    long StateQuotaBytes = 0
)
{
    public static RaftProgress FromStats(RaftStatsReply reply) =>
        new(
            // "0" on the leader, "never" before the first contact.
            GoDuration.TryParse(reply.LastContact, out var contact, out _)
                ? contact
                : null,
            reply.LastTerm,
            reply.LastIndex,
            reply.StateQuotaBytes
        );
}

/// <summary>The health of one Raft peer.</summary>
internal sealed record ServerHealth
{
    /// <summary>The server's entry in the Raft configuration.</summary>
    public required RaftServer Server { get; init; }

    /// <summary>The server in the LAN pool; null if gossip does not know it.</summary>
    public required GossipServer? Member { get; init; }

    /// <summary>The replication progress that the server last reported.</summary>
    public required RaftProgress Progress { get; init; }

    /// <summary>Whether the server is alive, follows the leader and has caught up.</summary>
    public required bool IsHealthy { get; init; }

    /// <summary>The monotonic time at which the server last became healthy, or was first seen.</summary>
    public required TimeSpan Since { get; init; }

    /// <summary><c>Since</c> as a wall-clock time, for operators.</summary>
    public required GoTime StableSince { get; init; }

    public bool IsVoter => Server.Suffrage == Suffrage.Voter;
}

/// <summary>The health of the Raft peers at one point in time.</summary>
/// <param name="Leader">The leader that made this report.</param>
/// <param name="Servers">The servers, in the order of the Raft configuration.</param>
internal sealed record ClusterHealth(ServerId Leader, IReadOnlyList<ServerHealth> Servers)
{
    public bool IsHealthy => Servers.All(static it => it.IsHealthy);

    /// <summary>How many healthy voters can fail without a loss of quorum.</summary>
    public int FailureTolerance
    {
        get
        {
            var voters = Servers.Count(static it => it.IsVoter);
            var healthy = Servers.Count(static it => it is { IsVoter: true, IsHealthy: true });
            return Math.Max(0, healthy - (voters / 2 + 1));
        }
    }
}
