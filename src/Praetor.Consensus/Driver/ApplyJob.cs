using System.Threading.Channels;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;

namespace Praetor.Consensus.Driver;

/// <summary>A job of the apply loop, which performs them in order.</summary>
internal abstract record ApplyJob
{
    /// <summary>Discards the job, and tells its callers that the node has stopped.</summary>
    public void Abandon()
    {
        switch (this)
        {
            case Committed committed:
                foreach (var (_, request) in committed.Awaited)
                {
                    request.Stop();
                }

                break;
            case CompleteWhenApplied waiting:
                waiting.Read.Stop();
                break;
            case CaptureState take:
                take.Completion.TrySetCanceled();
                break;
        }
    }

    /// <summary>Entries up to an index are committed.</summary>
    /// <param name="UpTo">The new commit index.</param>
    /// <param name="Entries">The newest committed entries, without gaps. Earlier entries are read from the log.</param>
    /// <param name="Awaited">The requests to complete, by the index of their entry, ascending.</param>
    internal sealed record Committed(
        LogIndex UpTo,
        LogEntry[] Entries,
        (LogIndex Index, IPendingEntry Request)[] Awaited
    ) : ApplyJob;

    /// <summary>Replaces the state with the content of a snapshot.</summary>
    /// <param name="Mark">What the snapshot covers.</param>
    /// <param name="IsRemote">
    /// True if the leader sent the snapshot, false if an operator restored it on this server.
    /// </param>
    internal sealed record Restore(SnapshotMark Mark, bool IsRemote) : ApplyJob;

    /// <summary>
    /// Completes a read when the state has reached the given index, and the last applied entry has at least the given
    /// term.
    /// </summary>
    internal sealed record CompleteWhenApplied(LogIndex Index, Term Term, PendingRead Read) : ApplyJob;

    /// <summary>
    /// The leadership changed. Everything that was committed before has been applied when this job is performed.
    /// </summary>
    internal sealed record PublishLeadership(Leadership Leadership, ChannelWriter<Leadership> Listener) : ApplyJob;

    /// <summary>Releases the memory of entries that earlier jobs have applied.</summary>
    internal sealed record Release(LogMemory Memory, LogMemory.Claims Claims) : ApplyJob;

    /// <summary>An immutable version of the state is needed, for a snapshot.</summary>
    internal sealed record CaptureState(TaskCompletionSource<CapturedState> Completion) : ApplyJob;
}

/// <summary>The state and the Raft configuration at one index.</summary>
internal sealed record CapturedState(SnapshotMark Mark, ISnapshotSource Source);
