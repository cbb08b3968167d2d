using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;

namespace Praetor.ServerCalls.Snapshots;

/// <summary>
/// Saves and restores the whole state of a datacenter. It is separate from <see cref="IServerLink"/> because archives
/// are streamed and may not fit in memory.
/// </summary>
public interface ISnapshotLink
{
    /// <summary>Saves the state. The leader saves it, unless the request allows stale state.</summary>
    ValueTask<RpcResult<SavedSnapshot>> SaveAsync(SnapshotRequest request, CancellationToken cancellationToken);

    /// <summary>Reads and verifies a whole archive, and then replaces the state of all servers with it.</summary>
    /// <returns>The error, or null once a quorum has the state.</returns>
    ValueTask<RpcError?> RestoreAsync(SnapshotRequest request, Stream archive, CancellationToken cancellationToken);
}

/// <summary>A snapshot that is ready to be sent. Disposing it closes its source.</summary>
/// <param name="reply">How fresh the state is.</param>
/// <param name="writeArchive">Writes the archive.</param>
/// <param name="source">What the archive is made from.</param>
public sealed class SavedSnapshot(
    SnapshotReply reply,
    Func<Stream, CancellationToken, Task> writeArchive,
    IAsyncDisposable source
) : IAsyncDisposable
{
    /// <summary>How fresh the state is.</summary>
    public SnapshotReply Reply => reply;

    /// <summary>Writes the archive. After a failure, the output is not a valid archive.</summary>
    public Task WriteArchiveAsync(Stream output, CancellationToken cancellationToken) =>
        writeArchive(output, cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => source.DisposeAsync();
}
