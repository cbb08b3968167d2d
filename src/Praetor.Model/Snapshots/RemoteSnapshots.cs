using Praetor.Model.Rpc;

namespace Praetor.Model.Snapshots;

/// <summary>Has other servers save and restore: of a client agent, and of a server for what it may not do itself.</summary>
/// <param name="dialer">Connects to servers.</param>
/// <param name="serversFor">The servers that can answer a request, in the order in which they are tried, or why there are none.</param>
public sealed class RemoteSnapshots(
    ISnapshotDialer dialer,
    Func<SnapshotRequest, RpcResult<IReadOnlyList<ServerAddress>>> serversFor
) : ISnapshotLink
{
    /// <inheritdoc/>
    public async ValueTask<RpcResult<SavedSnapshot>> SaveAsync(
        SnapshotRequest request,
        CancellationToken cancellationToken
    )
    {
        var connected = await ConnectAsync(request, cancellationToken);
        if (!connected.TryGet(out var channel, out var error))
        {
            return error;
        }

        try
        {
            return await SnapshotConnection.SaveAsync(channel, request, cancellationToken);
        }
        catch (IOException broken)
        {
            return new RpcError(RpcErrorKind.Unavailable, broken.Message);
        }
    }

    /// <inheritdoc/>
    public async ValueTask<RpcError?> RestoreAsync(
        SnapshotRequest request,
        Stream archive,
        CancellationToken cancellationToken
    )
    {
        var connected = await ConnectAsync(request, cancellationToken);
        if (!connected.TryGet(out var channel, out var error))
        {
            return error;
        }

        try
        {
            return await SnapshotConnection.RestoreAsync(channel, request, archive, cancellationToken);
        }
        catch (IOException broken)
        {
            return new RpcError(RpcErrorKind.Unavailable, broken.Message);
        }
    }

    private async ValueTask<RpcResult<SnapshotChannel>> ConnectAsync(
        SnapshotRequest request,
        CancellationToken cancellationToken
    )
    {
        if (!serversFor(request).TryGet(out var servers, out var error))
        {
            return error;
        }

        error = new RpcError(RpcErrorKind.Unavailable, WellKnownErrors.NoServers);
        foreach (var server in servers)
        {
            try
            {
                return await dialer.DialAsync(server, cancellationToken);
            }
            catch (IOException unreachable)
            {
                error = new RpcError(RpcErrorKind.Unavailable, WellKnownErrors.ConnectPrefix + unreachable.Message);
            }
        }

        return error;
    }
}
