namespace Praetor.Consensus.Core;

/// <summary>
/// Refuses messages that no correct member of the group sends, and reports them to the driver, which logs them. What
/// arrives from others never breaks an invariant: the server port may be open to anyone, and one message must not end
/// this server.
/// </summary>
internal static class MessageCheck
{
    /// <returns>Whether the message was refused, and must not be processed.</returns>
    public static bool TryRefuse(RaftCore core, RaftMessage message)
    {
        var reason = message switch
        {
            _ when message.Term < core.Term => null, // The reply names our term.
            RaftMessage.AppendEntries or RaftMessage.Heartbeat => FaultOfLeader(core, message.From, message.Term),
            // Servers with an old version of HashiCorp Raft do not name themselves in it.
            RaftMessage.TimeoutNow when message.From.Value.Length > 0 && IsUnknown(core, message.From) =>
                "it asks this server to start an election, but is not in the Raft configuration",
            _ when LeaderClaim.IsTooFarAhead(message.Term, core.Term) =>
                $"its term {message.Term} is too far ahead of this server's term {core.Term}",
            _ => null,
        };
        if (reason is not null)
        {
            Refuse(core, message, reason);
        }

        return reason is not null;
    }

    /// <summary>
    /// Why the sender of a snapshot, of entries or of a heartbeat cannot be the leader; null if it may be.
    /// </summary>
    public static string? FaultOfLeader(RaftCore core, ServerId from, Term term) =>
        from == core.Self
            ? "it has the ID of this server"
            : new LeaderClaim(from, term).FaultOf(core.Configuration, core.Term, core.Role.Leader);

    /// <summary>Whether a sender is not in the group, while this server knows a leader of it.</summary>
    public static bool IsUnknown(RaftCore core, ServerId from) =>
        core.Role.Leader is { } leader
        && leader != from
        && core.Configuration.Find(leader) is not null
        && core.Configuration.Find(from) is null;

    /// <summary>Reports a message, and answers it if it is a request: each gets one reply.</summary>
    public static void Refuse(RaftCore core, RaftMessage message, string reason)
    {
        core.Effects.Refusals.Add((message.From, reason));
        switch (message)
        {
            case RaftMessage.AppendEntries append:
                core.Send(FollowerRole.Refusal(core, append));
                break;
            case RaftMessage.Heartbeat heartbeat:
                core.Send(FollowerRole.ReplyTo(core, heartbeat, isSuccess: false));
                break;
            case RaftMessage.RequestVote request:
                core.Send(Voting.Reply(core, request, isGranted: false));
                break;
        }
    }
}
