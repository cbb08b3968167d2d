using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;

namespace Praetor.Links.Snapshots;

/// <summary>
/// Saves and restores the whole state of a datacenter. It stands beside <see cref="IServerLink"/> because archives are
/// streamed: they may be larger than the memory.
/// </summary>
public interface ISnapshotLink
{
    /// <summary>Saves the state. The leader saves it, unless the request allows stale state.</summary>
    ValueTask<RpcResult<SavedSnapshot>> SaveAsync(SnapshotRequest request, CancellationToken cancellationToken);

    /// <summary>
    /// Reads an archive to its end, checks it whole, and then replaces the state of all servers by it.
    /// </summary>
    /// <returns>Why not; null when a majority of the servers has the state.</returns>
    ValueTask<RpcError?> RestoreAsync(SnapshotRequest request, Stream archive, CancellationToken cancellationToken);
}

/// <summary>A state that was saved, to be sent. Disposing it closes what it is read from.</summary>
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

    /// <summary>Writes the archive. If this fails, what was written is none.</summary>
    public Task WriteArchiveAsync(Stream output, CancellationToken cancellationToken) =>
        writeArchive(output, cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => source.DisposeAsync();
}
