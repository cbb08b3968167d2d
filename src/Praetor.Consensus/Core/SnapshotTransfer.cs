using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Core;

/// <summary>
/// What the core has to do with a snapshot that goes from a leader to a follower: it decides that one is needed and
/// what follows from its arrival. The bytes are sent on a separate connection, which the driver owns.
/// </summary>
internal static class SnapshotTransfer
{
    // A server that is down for a day costs a try every 5 s, and has to wait as long at most when it is back.
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(5);

    /// <summary>On the leader: has the driver send the newest snapshot, once that covers the replay floor.</summary>
    public static void Begin(RaftCore core, ServerId id, Progress follower)
    {
        if (core.Snapshot.Index < core.ReplayLimit.Floor)
        {
            // Every flush leads here, so a disk that cannot take the snapshot needs a pause.
            if (core.Now >= follower.SnapshotDueAt)
            {
                follower.SnapshotDueAt = core.Now + PauseMax;
                core.Effects.IsSnapshotDue = true;
            }

            return;
        }

        follower.BeginSnapshot();
        core.Effects.SnapshotSends.Add(new SnapshotSend(id, core.Term));
    }

    /// <summary>
    /// On the leader: the transfer is over. After a failure the next probe leads to another try, later each time. So
    /// does a snapshot that the follower had already: one of HashiCorp Raft that keeps conflicting entries behind it
    /// takes nothing until a newer one covers them.
    /// </summary>
    public static void Sent(RaftInput.SnapshotSent sent, Progress follower, CoreOptions options, TimeSpan now)
    {
        if (follower.Mode != ProgressMode.Snapshot)
        {
            return;
        }

        follower.LastSent = now;
        var isProgress = sent.IsDelivered && sent.Index != follower.DeliveredSnapshot;
        if (sent.IsDelivered)
        {
            follower.Installed(sent.Index);
        }
        else
        {
            follower.BeginProbe(follower.Match.Next);
        }

        if (isProgress)
        {
            follower.SnapshotFailures = 0;
            return;
        }

        follower.IsWaiting = true;
        follower.ProbeAt = now + new Backoff(options.ProbeInterval, PauseMax).After(++follower.SnapshotFailures);
    }

    /// <summary>
    /// On the leader: the follower holds a restore that the group never committed. A snapshot of a later term replaces
    /// it; if there is none, the driver takes one. Before an entry of a later term is committed that is impossible, and
    /// the follower counts as a server that is down.
    /// </summary>
    public static void Contradicted(RaftCore core, RaftMessage.AppendReply reply, Progress follower)
    {
        follower.ContradictedTerm = reply.ContradictedTerm;
        if (follower.Mode == ProgressMode.Snapshot)
        {
            return;
        }

        if (core.Snapshot.Term > reply.ContradictedTerm)
        {
            Begin(core, reply.From, follower);
            return;
        }

        // The refusal of the next probe leads here again.
        follower.ProbeAt = core.Now + core.Options.IdleProbeInterval;
        core.Effects.IsSnapshotDue |= core.Log.TermAt(core.Commit) > reply.ContradictedTerm;
    }

    /// <summary>On the follower: the whole snapshot has arrived. It stays on disk only if it is adopted here.</summary>
    public static void Received(RaftCore core, RaftInput.SnapshotReceived received)
    {
        var reply = new RaftMessage.AppendReply(core.Self, received.From, core.Term)
        {
            IsSuccess = true,
            Index = received.Mark.Index,
            LastLog = core.Log.Last,
            ReplyTo = received.ReplyTo,
        };
        if (received.Term < core.Term)
        {
            // From an older leader. It may be a restore that the present leader does not have.
            core.Send(reply.ToRefusal(core.Term));
            return;
        }

        if (MessageCheck.FaultOfLeader(core, received.From, received.Term) is { } reason)
        {
            core.Effects.Refusals.Add((received.From, reason));
            core.Send(reply.ToRefusal(core.Term));
            return;
        }

        if (received.Term > core.Term || core.Role is not FollowerRole)
        {
            core.BecomeFollower(received.Term, received.From);
        }

        ((FollowerRole)core.Role).Heard(received.From);
        if (core.Lacks(received.Mark) && received.Snapshot is { } snapshot)
        {
            core.Restore(received.Mark, snapshot);
        }

        // Confirms only what is here: the bytes may have been dropped, or the snapshot contradicts what is committed.
        var isHeld = received.Mark.Index <= core.Commit && received.Mark.Term <= core.Log.TermAt(core.Commit);
        core.SendWhenDurable(reply with { Term = core.Term, IsSuccess = isHeld, LastLog = core.Log.Last });
    }
}
