using Praetor.Model.Acl;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Resolution;

/// <summary>Delays a request on a follower until the request's token has been replicated from the leader.</summary>
/// <remarks>
/// A client can use a new token before the followers learn that it is committed. The leader's reply grants nothing,
/// because the permissions still come from the local state. An unknown token costs one RPC, like a forwarded request.
/// </remarks>
internal sealed class NewTokenWait(
    StateStore store,
    RequestForwarding forwarding,
    ServerSettings settings,
    TimeProvider time
)
{
    // The commit index arrives within tens of milliseconds.
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(5);

    /// <summary>
    /// Returns at once if there is no leader, and waits at most <see cref="ServerSettings.RpcHoldTimeout"/>.
    /// </summary>
    public async ValueTask WaitAsync(string secret, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(settings.RpcHoldTimeout, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            var created = await CreateIndexAsync(secret, ended.Token);
            while (store.View().AclTokensIndex < created)
            {
                await Task.Delay(RetryInterval, time, ended.Token);
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // After the timeout, the token is resolved from the current state.
        }
    }

    /// <summary>
    /// Asks the leader for the token's creation index. Returns 0 if the token is unknown or the call fails.
    /// </summary>
    private async ValueTask<ulong> CreateIndexAsync(string secret, CancellationToken cancellationToken)
    {
        var request = new AclTokenReadRequest
        {
            Datacenter = settings.Datacenter,
            Token = secret,
            TokenID = secret,
            TokenIDType = AclTokenReadRequest.BySecret,
        };
        var result = await forwarding.ToLeaderAsync(AclMethods.TokenRead, request, cancellationToken);
        // Ignore an index from another datacenter, because it belongs to a different Raft log.
        return result.TryGet(out var reply, out _) && reply.SourceDatacenter == settings.Datacenter
            ? reply.Token?.CreateIndex ?? 0
            : 0;
    }
}
