using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Loops;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Servers;

/// <summary>
/// Sends the requests of a client agent to the servers of its datacenter, which gossip knows. When a server does not answer or has
/// no leader, the next one is called; while none can, requests are held for up to <c>performance.rpc_hold_timeout</c>. Where gossip knows
/// no live server they fail at once.
/// </summary>
/// <param name="lan">The pool of the datacenter.</param>
/// <param name="remote">Calls servers.</param>
/// <param name="holdTimeout">How long a request waits for a server and for a leader.</param>
/// <param name="random">For the choice of servers and the pauses.</param>
/// <param name="time">For the pauses.</param>
/// <param name="meters">Where measurements go; null if none are reported.</param>
/// <param name="logger">Receives a line when another server is chosen.</param>
public sealed partial class RemoteServerLink(
    GossipPool lan,
    IRemoteServers remote,
    TimeSpan holdTimeout,
    Random random,
    TimeProvider time,
    IMeterFactory? meters,
    ILogger<RemoteServerLink> logger
) : IServerLink, IDisposable
{
    // Consul's: connections move over the servers about this often, less often in large pools.
    private static readonly TimeSpan RebalanceMin = TimeSpan.FromMinutes(2);
    private const double RebalancesPerSecond = 64;

    // A request that is held is tried many times a second, and all requests fail alike. The debug log has every failure.
    private static readonly TimeSpan FailureLogInterval = TimeSpan.FromSeconds(10);

    // A server of the same datacenter names its leader within milliseconds. A request that has been held already waits this much longer for each server that hangs.
    private static readonly TimeSpan LeaderSearchMax = TimeSpan.FromSeconds(1);

    // Long enough for every subscription to notice and move, which takes a second.
    private static readonly TimeSpan LeaderlessAvoided = TimeSpan.FromSeconds(30);

    private readonly WakeSignal _wake = new(time);
    private readonly CancellationTokenSource _stopping = new();
    private readonly CallMetrics _metrics = new(meters);
    private readonly Jitter _jitter = new(new Random(random.Next()));
    private volatile TokenBucket _rate = new(double.PositiveInfinity, 0, time);

    // The server of the last slow call, until the loop has checked it.
    private volatile ServerAddress? _slow;

    // Guards the fields below, and random.
    private readonly Lock _gate = new();
    private (ServerAddress Server, long Since)? _leaderless;
    private readonly ServerChoice _choice = new(random);
    private readonly RateLimitedLog _failures = new(time, FailureLogInterval);

    /// <summary>The servers that are alive, in the order in which they are called.</summary>
    public IReadOnlyList<ServerAddress> Servers
    {
        get
        {
            lock (_gate)
            {
                return _choice.Order;
            }
        }
    }

    /// <summary><see cref="Servers"/> without one that was just found to have no leader while another has: its state no longer changes.</summary>
    public IReadOnlyList<ServerAddress> ServersForSubscriptions
    {
        get
        {
            lock (_gate)
            {
                return
                    _leaderless is var (server, since)
                    && time.GetElapsedTime(since) < LeaderlessAvoided
                    && _choice.Count > 1
                    ? [.. _choice.Order.Where(it => it != server)]
                    : _choice.Order;
            }
        }
    }

    /// <summary>How many servers are known to be alive.</summary>
    public int KnownServers
    {
        get
        {
            lock (_gate)
            {
                return _choice.Count;
            }
        }
    }

    /// <summary>Updates the list of live servers from the LAN pool. From any thread; does not wait.</summary>
    public void MembersChanged()
    {
        // A server that is leaving answers until it has left. No event follows if it stays after all.
        var alive = (
            from member in lan.View.Members
            where member.Status is MemberStatus.Alive or MemberStatus.Leaving
            let server = ServerMember.Of(member.Name, member.Address, member.Tags)
            where server is not null
            select server.Address
        ).ToHashSet();
        lock (_gate)
        {
            _choice.Update(alive);
        }
    }

    /// <summary>Sets how many requests may be sent in a second, and at once. Those above are refused. From any thread.</summary>
    public void LimitCalls(double perSecond, int burst) => _rate = new TokenBucket(perSecond, burst, time);

    /// <summary>Ends every blocking query with an error: the agent is about to stop.</summary>
    public void EndWaits() => _stopping.Cancel();

    public void Dispose()
    {
        _stopping.Dispose();
        _metrics.Dispose();
    }

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _metrics.Called();
        if (!_rate.TryTake())
        {
            _metrics.Exceeded();
            return new RpcError(RpcErrorKind.RateLimited, WellKnownErrors.CallsRateLimited);
        }

        if (request is not QueryOptions { MinQueryIndex: > 0 })
        {
            return await RepeatAsync(method, request, cancellationToken);
        }

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token, cancellationToken);
        try
        {
            return await RepeatAsync(method, request, ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new RpcError(RpcErrorKind.Unavailable, "the agent is stopping");
        }
    }

    private async ValueTask<RpcResult<TReply>> RepeatAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var hold = new RequestHold(request, time, holdTimeout);
        var (result, fault) = await TryAsync(method, request, cancellationToken);
        while (CanRepeat(request, fault) && hold.TryHold(out var pause))
        {
            await Task.Delay(_jitter.AddTo(pause), time, cancellationToken);
            (result, fault) = await TryAsync(method, hold.Again(request), cancellationToken);
            if (fault == ServerFault.Broken)
            {
                hold.TryRestart();
            }
        }

        // A server without a leader has used up the whole hold. Repeating the request everywhere would multiply that in an outage.
        if (
            fault == ServerFault.NoLeader
            && Servers is [.., var last]
            && await TryChooseServerWithLeaderAsync(last, RpcError.NoLeader, cancellationToken)
        )
        {
            (result, _) = await TryAsync(method, hold.Again(request), cancellationToken);
        }

        return result;
    }

    // A write whose connection broke may have been done: only the client can know whether to repeat it.
    private static bool CanRepeat<TRequest>(TRequest request, ServerFault? fault) =>
        fault is not null && (fault != ServerFault.Broken || request is QueryOptions);

    /// <summary>Chooses another server from time to time, and when calls are slow because the current one has no leader. Until stopping.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var spread = TimeSpan.FromSeconds(lan.View.Members.Length * KnownServers / RebalancesPerSecond);
            var (began, pause) = (time.GetTimestamp(), _jitter.AddTo(spread > RebalanceMin ? spread : RebalanceMin));
            while (pause - time.GetElapsedTime(began) is { Ticks: > 0 } rest)
            {
                await _wake.WaitAsync(rest, stopping);
                await CheckSlowServerAsync(stopping);
            }

            lock (_gate)
            {
                _choice.Rebalance();
            }
        }
    }

    /// <summary>
    /// A server without a leader holds requests for longer than many callers wait, and one that hangs never answers. So their calls end with
    /// no error that would show the fault.
    /// </summary>
    private async ValueTask CheckSlowServerAsync(CancellationToken stopping)
    {
        if (_slow is not { } server)
        {
            return;
        }

        if (
            Servers is [var current, _, ..]
            && current == server
            && await AskForLeaderAsync(server, stopping) is { } fault
        )
        {
            await TryChooseServerWithLeaderAsync(server, fault, stopping);
        }

        // However many calls are slow, the servers are asked once in this time.
        await Task.Delay(LeaderSearchMax, time, stopping);
        _slow = null;
    }

    /// <summary>A call has taken a second, or its caller has given up. That is usual for a blocking query.</summary>
    private void NoteSlow<TRequest>(ServerAddress server, TRequest request)
    {
        if (request is not QueryOptions { MinQueryIndex: > 0 })
        {
            _slow = server;
            _wake.Raise();
        }
    }

    private async ValueTask<(RpcResult<TReply> Result, ServerFault? Fault)> TryAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (Current() is not { } server)
        {
            return (new RpcError(RpcErrorKind.Unavailable, WellKnownErrors.NoServers), Fault: null);
        }

        RpcResult<TReply> result;
        try
        {
            result = await remote.CallWhileCurrentAsync(server, method, request, WhyLost, time, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            NoteSlow(server, request);
            throw;
        }

        if (result.Error is not { } error)
        {
            return (result, Fault: null);
        }

        var fault = FaultOf(error);
        if (fault is not null)
        {
            Failed(server, fault.Value, error);
        }

        return (
            fault == ServerFault.Unreached ? error : error with { Text = WellKnownErrors.CallPrefix + error.Text },
            fault
        );

        string? WhyLost()
        {
            NoteSlow(server, request);
            return Servers.Contains(server) ? null : WatchedCalls.Lost(server);
        }
    }

    /// <summary>Null for an error that every server would answer.</summary>
    private static ServerFault? FaultOf(RpcError error) =>
        error switch
        {
            { Text: WellKnownErrors.NoLeader } => ServerFault.NoLeader,
            { Text: WellKnownErrors.RateLimited } => ServerFault.RateLimited,
            { Kind: RpcErrorKind.NoLeader } => ServerFault.Broken,
            { Kind: RpcErrorKind.Unavailable }
                when error.Text.StartsWith(WellKnownErrors.ConnectPrefix, StringComparison.Ordinal) =>
                ServerFault.Unreached,
            _ => null,
        };

    private void Failed(ServerAddress server, ServerFault fault, RpcError error)
    {
        lock (_gate)
        {
            _choice.Failed(server);
        }

        // While the datacenter has no leader, every server answers so, and none is at fault.
        if (fault != ServerFault.NoLeader)
        {
            Report(server, error);
        }
    }

    /// <summary>Asks the other servers for their leader, and takes the first that has one.</summary>
    private async ValueTask<bool> TryChooseServerWithLeaderAsync(
        ServerAddress leaderless,
        RpcError fault,
        CancellationToken cancellationToken
    )
    {
        foreach (var server in Servers.Where(it => it != leaderless))
        {
            if (await AskForLeaderAsync(server, cancellationToken) is null)
            {
                lock (_gate)
                {
                    _choice.Failed(leaderless);
                    _choice.Choose(server);
                    _leaderless = (leaderless, time.GetTimestamp());
                }

                Report(leaderless, fault);
                return true;
            }
        }

        return false;
    }

    /// <summary>Null if the server names a leader in time; otherwise why not.</summary>
    private async ValueTask<RpcError?> AskForLeaderAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        var asked = await CallDeadline.RunAsync(
            ended => remote.CallAsync(server, ServerMethods.StatusLeader, new(), ended),
            LeaderSearchMax,
            time,
            cancellationToken
        );
        return asked.Error ?? (asked.Value.Length > 0 ? null : RpcError.NoLeader);
    }

    private void Report(ServerAddress server, RpcError error)
    {
        _metrics.Failed();
        bool isDue;
        long suppressed;
        lock (_gate)
        {
            isDue = _failures.IsDue(out suppressed);
        }

        if (isDue)
        {
            LogServerFailed(logger, server.Name, error.Text, suppressed);
        }
    }

    private ServerAddress? Current()
    {
        lock (_gate)
        {
            return _choice.Current;
        }
    }

    [LoggerMessage(
        EventId = 11801,
        Level = LogLevel.Warning,
        Message = "RPC failed to server, the next one is called: server={Server} error={Error} failed_since_last_line={Suppressed}"
    )]
    private static partial void LogServerFailed(ILogger logger, string server, string error, long suppressed);

    /// <summary>Why another server may do better. Only with <see cref="Broken"/> may the request have had an effect.</summary>
    private enum ServerFault
    {
        Unreached,
        Broken,
        RateLimited,
        NoLeader,
    }
}
