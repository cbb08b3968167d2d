namespace Praetor.Consensus.Core;

/// <summary>
/// Rejects messages that no correct Raft peer sends, and reports them to the driver for logging. The server port may be
/// open to anyone, so a message must never break an invariant and terminate this server.
/// </summary>
internal static class MessageCheck
{
    /// <returns>Whether the message was rejected, and must not be processed.</returns>
    public static bool TryReject(RaftCore core, RaftMessage message)
    {
        var reason = message switch
        {
            _ when message.Term < core.Term => null, // The reply names our term.
            RaftMessage.AppendEntries or RaftMessage.Heartbeat => ValidateLeader(core, message.From, message.Term),
            // Old versions of HashiCorp Raft do not identify the sender of this request.
            RaftMessage.TimeoutNow when message.From.Value.Length > 0 && IsUnknown(core, message.From) =>
                "it asks this server to start an election, but is not in the Raft configuration",
            _ when LeaderClaim.IsTooFarAhead(message.Term, core.Term) =>
                $"its term {message.Term} is too far ahead of this server's term {core.Term}",
            _ => null,
        };
        if (reason is not null)
        {
            Reject(core, message, reason);
        }

        return reason is not null;
    }

    /// <summary>
    /// Why the sender of a snapshot, of entries or of a heartbeat cannot be the leader; null if it may be.
    /// </summary>
    public static string? ValidateLeader(RaftCore core, ServerId from, Term term) =>
        from == core.Self
            ? "it has the ID of this server"
            : new LeaderClaim(from, term).Validate(core.Configuration, core.Term, core.Role.Leader);

    /// <summary>Whether the sender is missing from the configuration, while the known leader is in it.</summary>
    public static bool IsUnknown(RaftCore core, ServerId from) =>
        core.Role.Leader is { } leader
        && leader != from
        && core.Configuration.Find(leader) is not null
        && core.Configuration.Find(from) is null;

    /// <summary>
    /// Reports an invalid message. A request also gets a rejection, because its sender expects a reply.
    /// </summary>
    public static void Reject(RaftCore core, RaftMessage message, string reason)
    {
        core.Effects.Rejections.Add((message.From, reason));
        switch (message)
        {
            case RaftMessage.AppendEntries append:
                core.Send(FollowerRole.Rejection(core, append));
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
