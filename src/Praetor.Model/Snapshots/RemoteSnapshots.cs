using Praetor.Model.Rpc;

namespace Praetor.Model.Snapshots;

/// <summary>Has other servers save and restore: of a client agent, and of a server for what it may not do itself.</summary>
/// <remarks>
/// A save goes to the next server until one replies. A restore goes to the first server that can be reached and to no other: that server
/// may have done it, and a second restore would undo the writes in between.
/// </remarks>
/// <param name="dialer">Connects to servers.</param>
/// <param name="serversFor">The servers that can answer a request, in the order in which they are tried, or why there are none.</param>
/// <param name="time">To notice a server that hangs.</param>
public sealed class RemoteSnapshots(
    ISnapshotDialer dialer,
    Func<SnapshotRequest, RpcResult<IReadOnlyList<SnapshotServer>>> serversFor,
    TimeProvider time
) : ISnapshotLink
{
    private static readonly RpcError NoServers = new(RpcErrorKind.Unavailable, WellKnownErrors.NoServers);

    /// <inheritdoc/>
    public async ValueTask<RpcResult<SavedSnapshot>> SaveAsync(
        SnapshotRequest request,
        CancellationToken cancellationToken
    )
    {
        if (!serversFor(request).TryGet(out var servers, out var error))
        {
            return error;
        }

        foreach (var server in servers)
        {
            if (!(await ConnectAsync(server, cancellationToken)).TryGet(out var channel, out error))
            {
                continue;
            }

            try
            {
                return await SnapshotConnection.SaveAsync(channel, request, cancellationToken);
            }
            catch (IOException broken)
            {
                error = new RpcError(RpcErrorKind.Unavailable, broken.Message);
            }
        }

        return error ?? NoServers;
    }

    /// <inheritdoc/>
    public async ValueTask<RpcError?> RestoreAsync(
        SnapshotRequest request,
        Stream archive,
        CancellationToken cancellationToken
    )
    {
        if (!serversFor(request).TryGet(out var servers, out var error))
        {
            return error;
        }

        foreach (var server in servers)
        {
            if (!(await ConnectAsync(server, cancellationToken)).TryGet(out var channel, out error))
            {
                continue;
            }

            try
            {
                return await SnapshotConnection.RestoreAsync(channel, request, archive, cancellationToken);
            }
            catch (IOException broken)
            {
                return new RpcError(
                    RpcErrorKind.Unavailable,
                    $"the snapshot may have been restored, or may still be: {broken.Message}"
                );
            }
        }

        return error ?? NoServers;
    }

    private async ValueTask<RpcResult<SnapshotChannel>> ConnectAsync(
        SnapshotServer server,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var channel = await dialer.DialAsync(server.Address, cancellationToken);
            return WatchedSnapshotStream.Around(channel, server, time);
        }
        catch (IOException unreachable)
        {
            return new RpcError(RpcErrorKind.Unavailable, WellKnownErrors.ConnectPrefix + unreachable.Message);
        }
    }
}
