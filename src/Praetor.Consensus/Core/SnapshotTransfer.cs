using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Core;

/// <summary>
/// Decides when a follower needs a snapshot, and handles the snapshot's arrival. The driver sends the bytes on a
/// separate connection.
/// </summary>
internal static class SnapshotTransfer
{
    // The longest pause between attempts, and thus the longest wait for a server that comes back.
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(5);

    /// <summary>On the leader: has the driver send the newest snapshot, once that covers an index.</summary>
    public static void Begin(RaftCore core, ServerId id, Progress follower, LogIndex floor)
    {
        if (core.Snapshot.Index < floor)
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
    /// Handles the end of a transfer on the leader. After a failure, the next probe starts a retry, with backoff.
    /// Delivering the same snapshot again also counts as a failure. That happens when a HashiCorp Raft follower keeps
    /// conflicting entries after the snapshot, and accepts nothing until a newer snapshot covers them.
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
    /// Handles a follower that holds a restore which the cluster never committed. The leader replaces it with a
    /// snapshot of a later term, which the driver takes if necessary. That requires a committed entry of a later term.
    /// Until there is one, the follower counts as down.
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
            Begin(core, reply.From, follower, core.ReplayLimit.Floor);
            return;
        }

        // The rejection of the next probe leads here again.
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
            core.Send(reply.ToRejection(core.Term));
            return;
        }

        if (MessageCheck.ValidateLeader(core, received.From, received.Term) is { } reason)
        {
            core.Effects.Rejections.Add((received.From, reason));
            core.Send(reply.ToRejection(core.Term));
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

        // Acknowledge the snapshot only if this server has its state. The bytes may have been dropped, or the snapshot
        // may contradict committed entries.
        var isHeld = received.Mark.Index <= core.Commit && received.Mark.Term <= core.Log.TermAt(core.Commit);
        core.SendWhenDurable(reply with { Term = core.Term, IsSuccess = isHeld, LastLog = core.Log.Last });
    }
}
