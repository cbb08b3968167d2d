using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

public sealed partial class RaftNode
{
    /// <summary>
    /// Starts the upload of a snapshot that will replace the cluster's state. Nothing changes before
    /// <see cref="RestoreAsync"/>.
    /// </summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public StateUpload BeginRestore() =>
        new(Started(_disk).Snapshots.Create(SnapshotMark.None, seams.Time.GetUtcNow()));

    /// <summary>
    /// Replaces the state on all servers, and completes when a majority has the new state. Only the leader can restore.
    /// It accepts no proposals while it prepares the snapshot.
    /// </summary>
    /// <param name="upload">
    /// The complete, validated state. A state machine that cannot read it terminates its process.
    /// </param>
    /// <param name="savedAt">The index at which the state was saved. The log continues at a higher index.</param>
    /// <remarks>
    /// A restore cannot be cancelled, because the state may be on some servers already. If the disk fails when the
    /// adopted snapshot is renamed, the node stops and the result is <see cref="ClusterChangeStatus.Stopped"/>. The next start
    /// finds the old state, or the new one if only the sync has failed.
    /// </remarks>
    /// <exception cref="StorageException">
    /// The disk fails before the core has adopted the state; nothing has changed.
    /// </exception>
    public async ValueTask<ClusterChangeStatus> RestoreAsync(StateUpload upload, LogIndex savedAt)
    {
        var request = new PendingRestore(savedAt);
        var ended = SubmitAsync(request, request.Completion, CancellationToken.None);
        if (await request.Mark.Task is not { } mark)
        {
            return await ended;
        }

        IStagedSnapshot? staged = null;
        try
        {
            await upload.Writer.StageAsync(mark, seams.Time.GetUtcNow());
            staged = upload.Writer;
        }
        finally
        {
            _inbox.AddInternal(new RaftInput.RestoreReady(request, staged));
        }

        return await ended;
    }
}

/// <summary>
/// An uploaded state that is on disk but not in use. Disposing it deletes it, unless it was restored.
/// </summary>
public sealed class StateUpload : IDisposable
{
    internal StateUpload(SnapshotWriter writer) => Writer = writer;

    /// <summary>Takes the state's bytes.</summary>
    public Stream State => Writer.State;

    internal SnapshotWriter Writer { get; }

    /// <summary>Opens what was written, to check it.</summary>
    public Stream OpenWritten() => Writer.OpenWritten();

    /// <inheritdoc/>
    public void Dispose() => Writer.Dispose();
}
