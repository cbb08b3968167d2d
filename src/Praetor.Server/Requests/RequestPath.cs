using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Links;
using Praetor.Model.Rpc;

namespace Praetor.Server.Requests;

/// <summary>The steps that every request to this server takes, wherever it comes from.</summary>
/// <remarks>
/// <list type="number">
/// <item>The datacenter: a server of the requested one answers.</item>
/// <item>The server: writes, and reads that do not allow stale answers, are answered by the leader. So are all reads
/// until this server has caught up after its start. A follower answers a consistent read itself once it has applied the
/// leader's read index.</item>
/// <item>The caller: the token is resolved to its rights; an unknown token ends the request.</item>
/// <item>The method runs with the caller's rights.</item>
/// </list>
/// While there is no leader, steps 2 to 4 are repeated for up to <see cref="ServerSettings.RpcHoldTimeout"/>: an
/// election or a restart delays a client and does not fail its request. A request that found no leader had no effect,
/// so nothing is done twice. A server that is about to stop does not wait for a leader.
/// </remarks>
internal sealed class RequestPath(
    MethodTable methods,
    CallerPermissions permissions,
    RaftNode raft,
    RequestForwarding forwarding,
    FollowerReads followerReads,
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

        // 1. The datacenter.
        request = entry.Redirect is { } redirect ? redirect(request) : request;
        if (request is IServerRequest { Datacenter: var datacenter } && settings.IsOtherDatacenter(datacenter))
        {
            return forwarding.ToDatacenterAsync(
                datacenter,
                method,
                permissions.WithoutLocalToken(request),
                cancellationToken
            );
        }

        // Most answers are there at once; they cost no state machine.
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
        // 2. The server.
        if (
            method.ServedBy != ServedBy.AnyServer
            && !(request is QueryOptions { AllowStale: true } && HasStaleResponse(method.ServedBy))
            && !raft.ServesNewest
        )
        {
            if (!raft.View.IsLeader)
            {
                // A blocking query stays with the leader, which confirms it again each time it wakes.
                return
                    method.ServedBy == ServedBy.UpToDateServer
                    && request is QueryOptions { RequireConsistent: true, MinQueryIndex: 0 }
                    ? ReadAsFollowerAsync(method, request, cancellationToken)
                    : forwarding.ToLeaderAsync(method.Method, request, cancellationToken);
            }

            // A new leader that has not applied its whole log may still have a token that was deleted, and a stale read
            // would get its snapshot.
            if (settings.Acl.Enabled || request is QueryOptions { AllowStale: true })
            {
                return ValueTask.FromResult<RpcResult<TReply>>(RpcError.NoLeader);
            }
        }

        // 3. The caller, and 4. the method.
        return permissions.RunAsync(method, request, isStateConfirmed: false, cancellationToken);
    }

    /// <summary>
    /// The state is confirmed before the token is resolved, so that a revoked token reads nothing. A request that fails
    /// here is forwarded too:
    /// clients then get the error as from a follower of Consul, with the prefix of a forwarded call.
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
            // The leader hung, perhaps for longer than a request is held. Its successor is asked in any case.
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
            // Once for each leader: a query must end if the same leader fails it slowly again and again.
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

    // A forwarded request and its reply do not wait for memory on their way, so a burst must be retried here.
    private bool IsOverloaded<TReply>(RpcResult<TReply> result) =>
        result.Error?.Code == RpcErrorCode.Overloaded && !raft.View.IsLeader;
}
