using Praetor.Consensus;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.Server.Group;

namespace Praetor.Server.Autopilot;

/// <summary>How far a server of the Raft group has come with the log, when it was asked last.</summary>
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
    public static RaftProgress Of(RaftStatsReply reply) =>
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

/// <summary>The health of one server of the Raft group.</summary>
internal sealed record ServerHealth
{
    /// <summary>The server in the group's configuration.</summary>
    public required RaftServer Server { get; init; }

    /// <summary>The server in the LAN pool; null if gossip does not know it.</summary>
    public required GroupMember? Member { get; init; }

    /// <summary>What the server last reported of its log.</summary>
    public required RaftProgress Progress { get; init; }

    /// <summary>Whether it is alive, follows the leader and has caught up.</summary>
    public required bool IsHealthy { get; init; }

    /// <summary>When it was found healthy after it had not been, or was seen first; on the monotonic clock.</summary>
    public required TimeSpan Since { get; init; }

    /// <summary>The same on the wall clock, for operators.</summary>
    public required GoTime StableSince { get; init; }

    public bool IsVoter => Server.Suffrage == Suffrage.Voter;
}

/// <summary>The health of the Raft group at a moment.</summary>
/// <param name="Leader">The server that leads and has found this out.</param>
/// <param name="Servers">Its servers, in the order of the group's configuration.</param>
internal sealed record GroupHealth(ServerId Leader, IReadOnlyList<ServerHealth> Servers)
{
    public bool IsHealthy => Servers.All(static it => it.IsHealthy);

    /// <summary>How many of the healthy voters can fail before the group has no majority.</summary>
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
