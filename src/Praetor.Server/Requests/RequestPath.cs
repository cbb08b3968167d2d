using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.Server.RaftPeers;
using Praetor.ServerCalls;

namespace Praetor.Server.Requests;

/// <summary>The steps that every request to this server takes, wherever it comes from.</summary>
/// <remarks>
/// <list type="number">
/// <item>A request for another datacenter is forwarded there.</item>
/// <item>
/// The leader serves writes and reads that are not stale. It serves stale reads too until this server has caught up
/// after its start. A follower serves a consistent read itself once it has applied the leader's read index.
/// </item>
/// <item>The ACL token is resolved. An unknown token fails the request.</item>
/// <item>The method runs with the token's permissions.</item>
/// </list>
/// While there is no leader, steps 2 to 4 are retried for up to <see cref="ServerSettings.RpcHoldTimeout"/>, so an
/// election or a restart only delays a request. The retry is safe, because a request that found no leader had no
/// effect. A server that is shutting down does not wait for a leader.
/// </remarks>
internal sealed class RequestPath(
    MethodTable methods,
    CallerPermissions permissions,
    RaftNode raft,
    RequestForwarding forwarding,
    FollowerReads followerReads,
    LostDisk lostDisk,
    ServerSettings settings,
    TimeProvider time,
    Jitter jitter,
    CancellationToken leaving
) : IServerLink
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (methods.Find(method) is not { } entry)
        {
            return ValueTask.FromResult<RpcResult<TReply>>(
                new RpcError(RpcErrorCode.UnknownMethod, $"rpc: can't find method {method.Name}")
            );
        }

        // 1. Forward a request for another datacenter.
        request = entry.Redirect is { } redirect ? redirect(request) : request;
        if (request is IServerRequest { Datacenter: var datacenter } && settings.IsOtherDatacenter(datacenter))
        {
            return forwarding.ToDatacenterAsync(datacenter, method, request, cancellationToken);
        }

        if (lostDisk.IsLost && (!method.IsRead || request is QueryOptions { RequireConsistent: true }))
        {
            return ValueTask.FromResult<RpcResult<TReply>>(lostDisk.Rejection);
        }

        // Most requests complete synchronously, and need no async state machine.
        var response = ServeAsync(entry, request, cancellationToken);
        if (!response.IsCompletedSuccessfully)
        {
            return HoldAsync(response, entry, request, cancellationToken);
        }

        var result = response.Result;
        return IsLeaderless(result) || IsOverloaded(result)
            ? HoldAsync(ValueTask.FromResult(result), entry, request, cancellationToken)
            : ValueTask.FromResult(result);
    }

    private ValueTask<RpcResult<TReply>> ServeAsync<TRequest, TReply>(
        MethodEntry<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        // 2. Choose the server that runs the request.
        if (
            method.ServedBy != ServedBy.AnyServer
            && !(request is QueryOptions { AllowStale: true } && HasStaleResponse(method.ServedBy))
            && !raft.ServesNewest
        )
        {
            if (!raft.View.IsLeader)
            {
                // Forward blocking queries, because the leader must confirm consistency each time they wake.
                return
                    method.ServedBy == ServedBy.UpToDateServer
                    && request is QueryOptions { RequireConsistent: true, MinQueryIndex: 0 }
                    ? ReadAsFollowerAsync(method, request, cancellationToken)
                    : forwarding.ToLeaderAsync(method.Method, request, cancellationToken);
            }

            // A new leader that has not applied its log may have only its last snapshot. It would accept a deleted
            // token, and would skip a write that seems to change nothing, such as the destruction of a newer session.
            if (settings.Acl.Enabled || method.ServedBy != ServedBy.LeaderWithoutState)
            {
                return ValueTask.FromResult<RpcResult<TReply>>(RpcError.NoLeader);
            }
        }

        // 3. Resolve the ACL token, and 4. run the method.
        return permissions.RunAsync(method, request, isStateConfirmed: false, cancellationToken);
    }

    /// <summary>
    /// Confirms the state before resolving the token, so that a revoked token reads nothing. A read that fails here is
    /// forwarded, so that its error has the same prefix as from a Consul follower.
    /// </summary>
    private async ValueTask<RpcResult<TReply>> ReadAsFollowerAsync<TRequest, TReply>(
        MethodEntry<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        await followerReads.TryConfirmAsync(cancellationToken)
        && await permissions.RunAsync(method, request, isStateConfirmed: true, cancellationToken)
            is { Error: null } result
            ? result
            : await forwarding.ToLeaderAsync(method.Method, request, cancellationToken);

    private bool HasStaleResponse(ServedBy by) => by == ServedBy.LeaderWithoutState || raft.HasCaughtUp;

    private async ValueTask<RpcResult<TReply>> HoldAsync<TRequest, TReply>(
        ValueTask<RpcResult<TReply>> response,
        MethodEntry<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var hold = new RequestHold(request, time, jitter, settings.RpcHoldTimeout);
        var began = raft.Term;
        var result = await response;
        if (IsLeaderless(result) && raft.View is { Leader: not null } view && view.Term != began)
        {
            // The old leader may have hung for longer than the hold timeout, so always try its successor once.
            result = await ServeAsync(method, hold.Again(request), cancellationToken);
        }

        Term? restartedIn = null;
        while (
            (IsLeaderless(result) || IsOverloaded(result))
            && !leaving.IsCancellationRequested
            && hold.TryHold(out var pause)
        )
        {
            await Task.Delay(pause, time, cancellationToken);
            var term = raft.Term;
            result = await ServeAsync(method, hold.Again(request), cancellationToken);
            // Restart the hold only once in each term, so that a query ends if the same leader keeps failing it slowly.
            if (term != restartedIn && hold.TryRestart())
            {
                restartedIn = term;
            }
        }

        return result;
    }

    // A forwarded error comes from a server that has already held the request.
    private static bool IsLeaderless<TReply>(RpcResult<TReply> result) =>
        result.Error is { Code: RpcErrorCode.NoLeader, IsFailureOfCalledServer: true };

    // Whether a forwarded request failed because of overload. Forwarded requests and replies do not queue for memory,
    // so this server must retry them during a burst.
    private bool IsOverloaded<TReply>(RpcResult<TReply> result) =>
        result.Error?.Code == RpcErrorCode.Overloaded && !raft.View.IsLeader;
}
