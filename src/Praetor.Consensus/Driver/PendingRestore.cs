using Praetor.Consensus.Core;

namespace Praetor.Consensus.Driver;

/// <summary>
/// A pending snapshot restore. Its caller finishes the snapshot file once the core has chosen the index.
/// </summary>
internal sealed record PendingRestore(LogIndex After) : RestoreRequest(After), IPendingEntry
{
    private readonly PendingClusterChange _caller = new();

    /// <summary>What the snapshot covers; null if the request has ended before that was known.</summary>
    public TaskCompletionSource<SnapshotMark?> Mark { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>How the request ended.</summary>
    public TaskCompletionSource<ClusterChangeStatus> Completion => _caller.Completion;

    public void Apply(LogIndex index, ApplyResult? response) => Set(ClusterChangeStatus.Done);

    public void Stop() => Set(ClusterChangeStatus.Stopped);

    public void End(RequestEnd end)
    {
        _caller.End(end);
        Mark.TrySetResult(null);
    }

    private void Set(ClusterChangeStatus status)
    {
        _caller.Set(status);
        Mark.TrySetResult(null);
    }
}
