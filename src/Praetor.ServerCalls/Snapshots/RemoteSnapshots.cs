using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;

namespace Praetor.ServerCalls.Snapshots;

/// <summary>
/// Sends snapshot requests to other servers. Client agents use it, and so do servers that must forward a request.
/// </summary>
/// <remarks>
/// A save tries each server until one replies. A restore goes only to the first server that responds to a ping. Even
/// after a failure, that server may have restored the snapshot, and a second restore would undo the writes in between.
/// </remarks>
/// <param name="dialer">Connects to servers.</param>
/// <param name="remote">Pings servers.</param>
/// <param name="serversFor">Returns the servers to try for a request, in order, or an error.</param>
/// <param name="time">The clock for detecting a hanging server.</param>
public sealed class RemoteSnapshots(
    ISnapshotDialer dialer,
    IRemoteServers remote,
    Func<SnapshotRequest, RpcResult<IReadOnlyList<SnapshotServer>>> serversFor,
    TimeProvider time
) : ISnapshotLink
{
    // Enough for a new connection with TLS between continents, and for a busy server.
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(5);

    private static readonly RpcError NoServers = new(RpcErrorCode.Unavailable, WellKnownErrors.NoServers);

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
                error = new RpcError(RpcErrorCode.NoResponse, broken.Message);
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
            error = await PingAsync(server.Address, cancellationToken);
            if (
                error is not null
                || !(await ConnectAsync(server, cancellationToken)).TryGet(out var channel, out error)
            )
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
                    RpcErrorCode.NoResponse,
                    $"the snapshot may have been restored, or the restore may still be in progress: {broken.Message}. "
                        + "If that server hangs, kill it before you restore again"
                );
            }
        }

        return error ?? NoServers;
    }

    /// <summary>
    /// The kernel of a stopped process accepts a connection and a small archive. The process would restore it whenever
    /// it continues, perhaps long after the operator has repeated the restore, and undo all writes since.
    /// </summary>
    private async ValueTask<RpcError?> PingAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        var result = await CallDeadline.RunAsync(
            ended => remote.CallAsync(server, StatusMethods.Ping, new EmptyRequest(), ended),
            PingTimeout,
            time,
            cancellationToken
        );
        return result.Error is { } error
            ? new RpcError(
                RpcErrorCode.ServerUnreachable,
                $"the snapshot was not sent to server {server.Address}, try again: {error.Text}"
            )
            : null;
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
            return new RpcError(RpcErrorCode.ServerUnreachable, WellKnownErrors.ConnectPrefix + unreachable.Message);
        }
    }
}
