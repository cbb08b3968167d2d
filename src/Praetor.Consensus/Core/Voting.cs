namespace Praetor.Consensus.Core;

/// <summary>Decides whether to grant a vote. The rules are the same in every role.</summary>
internal static class Voting
{
    /// <remarks>
    /// 1. A server with a live leader keeps its term, and rejects every candidate except the target of a leadership
    ///    transfer. This protects the lease, and keeps a partitioned server from disrupting the cluster (thesis, 4.2.3
    ///    and 9.6). The target must be in the configuration.
    /// 2. The server adopts a higher term, except in a pre-vote.
    /// 3. It votes once per term, for the first candidate whose log is up to date (Raft paper, 5.2 and 5.4.1).
    /// 4. It stores the vote on disk before it replies.
    /// A non-voter votes too, because an entry that it does not have yet may have promoted it.
    /// </remarks>
    public static void Requested(RaftCore core, RaftMessage.RequestVote request)
    {
        if (request.Term < core.Term || (HasLiveLeader(core) && !IsTarget(core, request)))
        {
            core.Send(Reply(core, request, isGranted: false));
            return;
        }

        var isUpToDate = CommitRule.IsUpToDate(request.LastLogTerm, request.LastLog, core.Log.LastTerm, core.Log.Last);
        if (request.IsPreVote)
        {
            var isGranted = isUpToDate && (request.Term > core.Term || CanVoteFor(core, request.From));
            core.Send(Reply(core, request, isGranted));
            return;
        }

        if (request.Term > core.Term)
        {
            core.BecomeFollower(request.Term, leader: null);
        }

        if (!isUpToDate || !CanVoteFor(core, request.From) || core.Role is LeaderRole)
        {
            core.Send(Reply(core, request, isGranted: false));
            return;
        }

        if (core.State.Vote is null)
        {
            core.SaveState(core.State with { Vote = request.From });
        }

        // A server that has just voted gives the winner time to send its first heartbeat.
        (core.Role as FollowerRole)?.PostponeElection();
        core.SendWhenDurable(Reply(core, request, isGranted: true));
    }

    public static RaftMessage.RequestVote Request(RaftCore core, ServerId voter, bool isPreVote, bool isTransfer) =>
        new(core.Self, voter, isPreVote ? core.Term.Next : core.Term)
        {
            LastLog = core.Log.Last,
            LastLogTerm = core.Log.LastTerm,
            IsPreVote = isPreVote,
            IsTransfer = isTransfer,
        };

    /// <summary>
    /// A granted pre-vote carries the requested term. A rejection carries this server's term, so that the candidate
    /// learns of a newer term.
    /// </summary>
    public static RaftMessage.VoteReply Reply(RaftCore core, RaftMessage.RequestVote request, bool isGranted) =>
        new(core.Self, request.From, request.IsPreVote && isGranted ? request.Term : core.Term)
        {
            IsGranted = isGranted,
            IsPreVote = request.IsPreVote,
            HasNoLog = core.Log.Last == default,
            HasNoLeader = request.IsPreVote && core.Role is not LeaderRole && core.Role.Leader is null,
            ReplyTo = request.ReplyTo,
        };

    private static bool IsTarget(RaftCore core, RaftMessage.RequestVote request) =>
        request.IsTransfer && !MessageCheck.IsUnknown(core, request.From);

    private static bool CanVoteFor(RaftCore core, ServerId candidate) =>
        core.State.Vote is null || core.State.Vote == candidate;

    private static bool HasLiveLeader(RaftCore core) =>
        core.Role switch
        {
            LeaderRole => true, // It steps down by itself when it has lost its quorum.
            FollowerRole follower => follower.HeardWithin(core.Options.ElectionTimeout),
            _ => false,
        };
}
