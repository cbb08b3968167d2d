using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

public sealed partial class RaftNode
{
    /// <summary>
    /// Begins to take in a state that is to replace the group's. Nothing changes before <see cref="RestoreAsync"/>.
    /// </summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public StateUpload BeginRestore() =>
        new(Started(_disk).Snapshots.Create(SnapshotMark.None, seams.Time.GetUtcNow()));

    /// <summary>
    /// Replaces the state of every server of the group; only the leader can. Completes when a majority has the new
    /// state. Proposals wait meanwhile.
    /// </summary>
    /// <param name="upload">
    /// The state, complete and checked: a state machine that cannot read it ends its process.
    /// </param>
    /// <param name="savedAt">The index at which the state was saved: the log continues behind it.</param>
    /// <remarks>
    /// There is no way to give up: the state may be on some servers already. If the disk fails when the adopted
    /// snapshot gets its name, the node ends and the result is <see cref="GroupStatus.Stopped"/>. The next start finds
    /// the old state, or the new one if only the sync has failed.
    /// </remarks>
    /// <exception cref="StorageException">
    /// The disk fails before the core has adopted the state; nothing has changed.
    /// </exception>
    public async ValueTask<GroupStatus> RestoreAsync(StateUpload upload, LogIndex savedAt)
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
/// A state that is being taken in, on the disk and out of use. Disposing it deletes it, unless it was restored.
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
