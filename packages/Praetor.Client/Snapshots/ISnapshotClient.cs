namespace Praetor.Client;

public partial interface ISnapshotClient
{
    /// <summary>
    /// Writes the whole state of the datacenter to a stream, and returns the Raft index of that state. The snapshot
    /// contains secrets such as ACL tokens. <c>GET /v1/snapshot</c>.
    /// </summary>
    /// <param name="destination">The stream, which stays open. If the call fails, discard what was written.</param>
    /// <param name="options">The timeout limits each wait for data. Its default is 15 minutes for this call.</param>
    Task<ulong> SaveAsync(
        Stream destination,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Replaces the whole state of the datacenter, including its ACL tokens, with a snapshot. All changes since the
    /// snapshot was taken are lost. <c>PUT /v1/snapshot</c>.
    /// </summary>
    /// <param name="source">The stream, which is read once from its current position and stays open.</param>
    /// <param name="options">The timeout limits the whole call. Its default is 15 minutes for this call.</param>
    Task RestoreAsync(Stream source, RequestOptions? options = null, CancellationToken cancellationToken = default);
}
