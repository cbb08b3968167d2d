using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.Probing;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Probing;
using Praetor.ServerCalls.Snapshots;
using Praetor.State;

namespace Praetor.Server.Requests;

/// <summary>Forwards requests to the leader, or to a server of another datacenter.</summary>
/// <param name="directory">The servers that gossip knows.</param>
/// <param name="remote">Calls other servers.</param>
/// <param name="store">Knows which ACL tokens are local.</param>
/// <param name="raft">Knows the leader.</param>
/// <param name="probe">Knows which servers work, including this one.</param>
/// <param name="settings">This datacenter, and how long requests are held.</param>
/// <param name="metrics">Counts what is sent to other datacenters.</param>
/// <param name="time">The clock for detecting that a server was replaced.</param>
/// <param name="leaving">Cancelled when this server is about to stop.</param>
internal sealed class RequestForwarding(
    ServerDirectory directory,
    IRemoteServers remote,
    StateStore store,
    RaftNode raft,
    SelfProbe probe,
    ServerSettings settings,
    RequestMetrics metrics,
    TimeProvider time,
    CancellationToken leaving
)
{
    // Allows several round trips between continents. A slower connection is still established, and serves the next
    // request. Without this timeout, requests and prepared query failovers to a datacenter that drops all packets would
    // wait ten seconds for each server.
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(1);

    private static readonly RpcError NoPath = new(RpcErrorCode.UnknownDatacenter, WellKnownErrors.NoDatacenterPath);
    private static readonly RpcError Unreachable = new(RpcErrorCode.Unavailable, WellKnownErrors.DatacenterUnreachable);

    private int _turn;

    /// <summary>
    /// Forwards a request to the leader. Returns <see cref="RpcError.NoLeader"/> if the request can be retried.
    /// </summary>
    public async ValueTask<RpcResult<TReply>> ToLeaderAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var requested = raft.View;
        if (requested is not { IsLeader: false, Leader: { } leader })
        {
            return RpcError.NoLeader;
        }

        var address = directory.ChooseAddress(leader);
        var fault = request is QueryOptions { MinQueryIndex: > 0 } ? probe.NextFault : default;
        var result = await CallAsync(address, method, request, ValidateServer, cancellationToken);
        return result.Error switch
        {
            null => result,
            // The query must return to its client, because a retry from here would wait on the same broken path.
            { Code: RpcErrorCode.Interrupted } error when fault.IsCancellationRequested => error,
            // No other server can replace a leader that is busy, so the client gets the leader's rate limit error.
            { Kind: not RpcErrorKind.RateLimited } error when error.AllowsResend(method) => RpcError.NoLeader,
            var error => method.IsGrpc ? error : error.ToForwarded(),
        };

        // Also check the last contact. If only the server port is cut off, the follower learns of no new leader and
        // gossip detects no failure.
        string? ValidateServer() =>
            raft.View switch
            {
                _ when fault.IsCancellationRequested => WatchedCalls.Lost(address),
                { Leader: not null } view => view.Term != requested.Term ? WellKnownErrors.LeadershipLost : null,
                var view when HasFailed(leader) || view.LastContact > settings.RpcHoldTimeout => WatchedCalls.Lost(
                    address
                ),
                _ => null,
            };
    }

    /// <summary>
    /// Forwards a request to another datacenter, and tries its servers until one is reachable. Servers that gossip
    /// reports as failed are tried last, because the fault may affect only the WAN pool.
    /// </summary>
    public async ValueTask<RpcResult<TReply>> ToDatacenterAsync<TRequest, TReply>(
        string name,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var known = InTurn(name);
        if (known.Count == 0)
        {
            return NoPath;
        }

        // Check the remote servers' versions, because an older server would drop a TTL or the named ports, and report success. The agent
        // that received the request knows only its own datacenter.
        if (
            request is KvsRequest or TxnRequest or RegisterRequest
            && FeatureSearch.In(request)?.RejectionBy(known.Select(static it => VersionLimit.From(it.Server)))
                is { } rejection
        )
        {
            return rejection;
        }

        request = store.View().RemoveLocalTokens(request);
        metrics.SentTo(name);
        return await FirstResponseAsync(known.Where(static it => it.IsAlive))
            ?? await FirstResponseAsync(await FailedThatRespondAsync(name, cancellationToken))
            ?? Unreachable;

        async ValueTask<RpcResult<TReply>?> FirstResponseAsync(IEnumerable<KnownServer> servers)
        {
            foreach (var it in servers)
            {
                var server = it.Server.Address;
                var watch = CreateWatch(name, it, probe.Servers.CreateWatch(server, method, request));
                var result = await CallAsync(server, method, request, watch, cancellationToken);
                if (!IsForNextServer(server, method, result.Error))
                {
                    return result.Error is { } error ? error.ToForwarded() : result;
                }
            }

            return default(RpcResult<TReply>?);
        }
    }

    // A server that reports no leader has already waited for one, so the next server helps only if it is known to work.
    private bool IsForNextServer(ServerAddress server, RpcMethod method, RpcError? error)
    {
        if (error is not { IsFailureOfCalledServer: true, Kind: not RpcErrorKind.RateLimited })
        {
            return false;
        }

        probe.Servers.Suspect(server);
        return error.AllowsResend(method) && (error.Code != RpcErrorCode.NoLeader || probe.Servers.ShouldLeave(server));
    }

    private Func<string?> CreateWatch(string name, KnownServer chosen, Func<string?> checkProbes) =>
        () => HasFailedSince(name, chosen) ? WatchedCalls.Lost(chosen.Server.Address) : checkProbes();

    /// <summary>Whether a server of another datacenter was alive when it was chosen, and no longer is.</summary>
    private bool HasFailedSince(string name, KnownServer chosen) =>
        chosen.IsAlive
        && !directory.GetServers(name).Any(it => it.IsAlive && it.Server.Address == chosen.Server.Address);

    private async Task<IEnumerable<KnownServer>> FailedThatRespondAsync(
        string name,
        CancellationToken cancellationToken
    )
    {
        var failed = directory.GetServers(name).Where(static it => !it.IsAlive).ToList();
        var responses = await Task.WhenAll(failed.Select(it => RespondsAsync(it.Server.Address, cancellationToken)));
        return failed.Where((_, at) => responses[at]);
    }

    private async Task<bool> RespondsAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        var result = await CallDeadline.RunAsync(
            ended => remote.CallAsync(server, StatusMethods.Ping, new EmptyRequest(), ended),
            PingTimeout,
            time,
            cancellationToken
        );
        return result.Error is null;
    }

    /// <summary>Returns the leader if it is another server, and otherwise <see cref="RpcError.NoLeader"/>.</summary>
    public RpcResult<IReadOnlyList<SnapshotServer>> LeaderForSnapshot()
    {
        if (raft.View is not { IsLeader: false, Leader: { } leader })
        {
            return RpcError.NoLeader;
        }

        return RpcResult.Success<IReadOnlyList<SnapshotServer>>([new(directory.ChooseAddress(leader), IsLost)]);

        // Compare IDs instead of terms, because a re-elected leader continues to work on the snapshot.
        bool IsLost() => raft.View.Leader is { } current ? current.Id != leader.Id : HasFailed(leader);
    }

    /// <summary>
    /// Returns the alive servers of another datacenter. A failed server is excluded, because nothing would end the wait
    /// if it hangs, and it might perform a restore days later.
    /// </summary>
    public RpcResult<IReadOnlyList<SnapshotServer>> ServersForSnapshot(string name)
    {
        var known = InTurn(name);
        IReadOnlyList<SnapshotServer> alive =
        [
            .. from it in known
            where it.IsAlive
            select new SnapshotServer(it.Server.Address, () => HasFailedSince(name, it)),
        ];
        return alive.Count > 0 ? RpcResult.Success(alive)
            : known.Count > 0 ? Unreachable
            : NoPath;
    }

    /// <summary>
    /// Whether gossip no longer reports the server as alive. Without a quorum no new leader is elected, so only gossip
    /// can tell a follower that the former leader is gone.
    /// </summary>
    private bool HasFailed(RaftServer server) => directory.Find(server) is not { IsAlive: true };

    /// <summary>
    /// Returns a server of another datacenter for a subscription, and a function that detects the server's failure.
    /// Returns null if no server is known.
    /// </summary>
    public (ServerAddress Server, Func<string?> ValidateServer)? ServerForSubscription(string name) =>
        InTurn(name) is [{ Server.Address: var server } first, ..]
            ? (server, CreateWatch(name, first, () => probe.Servers.CheckWaiting(server)))
            : null;

    /// <summary>
    /// Lists a datacenter's servers in round-robin order. Alive servers come first, and among them those that pass their
    /// probes.
    /// </summary>
    private List<KnownServer> InTurn(string name)
    {
        var turn = (uint)Interlocked.Increment(ref _turn);
        var known = directory.GetServers(name);
        var ranks = known.GroupBy(it => it.IsAlive ? probe.Servers.Rank(it.Server.Address) : int.MaxValue);
        return [.. ranks.OrderBy(static it => it.Key).SelectMany(it => Rotate([.. it]))];

        IEnumerable<KnownServer> Rotate(List<KnownServer> servers)
        {
            var first = (int)(turn % servers.Count);
            return servers.Skip(first).Concat(servers.Take(first));
        }
    }

    /// <summary>
    /// Calls another server. At shutdown, a blocking query is sent again without its index, so that the client gets the
    /// current result as it does from a local query.
    /// </summary>
    private async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        Func<string?> faultOfServer,
        CancellationToken cancellationToken
    )
    {
        if (request is not QueryOptions { MinQueryIndex: > 0 } query)
        {
            return await remote.CallWhileCurrentAsync(server, method, request, faultOfServer, time, cancellationToken);
        }

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(leaving, cancellationToken);
        try
        {
            return await remote.CallWhileCurrentAsync(server, method, request, faultOfServer, time, ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The cast is safe, because a copy of a record keeps its runtime type.
            var again = (TRequest)(object)(query with { MinQueryIndex = 0 });
            return await remote.CallAsync(server, method, again, cancellationToken);
        }
    }
}
