using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Probing;

namespace Praetor.Agent.Servers;

/// <summary>
/// Sends a client agent's requests to the servers of its datacenter, which it learns from gossip. If a server does not
/// respond or has no leader, the next server is called. A request that no server can serve is held for up to
/// <c>performance.rpc_hold_timeout</c>. If gossip knows no live server, requests fail immediately.
/// </summary>
public sealed partial class RemoteServerLink : IServerLink, IDisposable
{
    // A held request is retried many times a second, and all requests fail in the same way. The debug log has every
    // failure.
    private static readonly TimeSpan FailureLogInterval = TimeSpan.FromSeconds(10);

    private readonly GossipPool _lan;
    private readonly IRemoteServers _remote;
    private readonly TimeSpan _holdTimeout;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stopping = new();
    private readonly CallMetrics _metrics;
    private readonly Jitter _jitter;
    private readonly RateLimitedLog _failures;
    private volatile TokenBucket _rate;
    private volatile IReadOnlyList<ServerMember> _alive = [];

    // Guards _choice.
    private readonly Lock _gate = new();
    private readonly ServerChoice _choice;

    /// <param name="remote">Calls servers.</param>
    /// <param name="holdTimeout">How long a request waits for a server and for a leader.</param>
    /// <param name="random">For the choice of servers and the pauses.</param>
    /// <param name="time">For the pauses.</param>
    /// <param name="meters">Null if no metrics are reported.</param>
    /// <param name="logger">Receives a line when another server is chosen.</param>
    public RemoteServerLink(
        GossipPool lan,
        IRemoteServers remote,
        TimeSpan holdTimeout,
        Random random,
        TimeProvider time,
        IMeterFactory? meters,
        ILogger<RemoteServerLink> logger
    )
    {
        (_lan, _remote, _holdTimeout, _time, _logger) = (lan, remote, holdTimeout, time, logger);
        _metrics = new(meters);
        _jitter = new(new Random(random.Next()));
        _failures = new(time, FailureLogInterval);
        _rate = new(double.PositiveInfinity, 0, time);
        _choice = new(random);
        Probes = new(
            _ => _alive,
            (it, ended) => remote.FindFaultAsync(it, SingleProbe.ResponseTimeMax, time, ended),
            _jitter,
            time,
            logger
        );
    }

    /// <summary>Selects the servers that may be called. See <see cref="ClusterChoice"/>. It must not block.</summary>
    public Func<ServerMember, bool> Uses { get; init; } = static _ => true;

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

    /// <summary>The server that gets the next call; null if none is known.</summary>
    public ServerAddress? Current()
    {
        lock (_gate)
        {
            return _choice.Current;
        }
    }

    /// <summary>Whether a live server at that address runs Praetor. Thread-safe and non-blocking.</summary>
    public bool IsPraetor(ServerAddress server) => _alive.Any(it => it.IsPraetor && it.Address == server);

    /// <summary>Updates the list of live servers from the LAN pool. Thread-safe and non-blocking.</summary>
    public void MembersChanged()
    {
        // Two loops call this method. The list is built under the lock, so that an older list cannot replace a newer one.
        lock (_gate)
        {
            // Keep a leaving server, because it responds until it has left. If it stays after all, no event would add
            // it back.
            var alive =
                from member in _lan.View.Members
                where member.Status is MemberStatus.Alive or MemberStatus.Leaving
                let server = ServerMember.From(member.Name, member.Address, member.Tags)
                where server is not null && Uses(server)
                select server;
            _alive = [.. alive];
            _choice.Update([.. _alive.Select(static it => it.Address)]);
            _choice.Prefer(Probes.Rank);
        }
    }

    /// <summary>Sets the rate limit and the burst size. Excess requests are rejected. Thread-safe.</summary>
    public void LimitCalls(double perSecond, int burst) => _rate = new TokenBucket(perSecond, burst, _time);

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
            return new RpcError(RpcErrorCode.RateLimited, WellKnownErrors.CallsRateLimited);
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
            return new RpcError(RpcErrorCode.Unavailable, "the agent is stopping");
        }
    }

    private async ValueTask<RpcResult<TReply>> RepeatAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var hold = new RequestHold(request, _time, _jitter, _holdTimeout);
        var (result, server, fault) = await TryAsync(method, request, cancellationToken);
        while (fault?.AllowsResend(method) == true && hold.TryHold(out var pause))
        {
            await Task.Delay(pause, _time, cancellationToken);
            (result, server, fault) = await TryAsync(method, hold.Again(request), cancellationToken);
            if (fault?.Code == RpcErrorCode.Interrupted)
            {
                hold.TryRestart();
            }
        }

        // A server without a leader has used up the whole hold time. Retry only at a server that has a leader, because
        // trying every server would multiply the delay during an outage.
        if (
            fault?.Code == RpcErrorCode.NoLeader
            && server is not null
            && await TryChooseWorkingServerAsync(server, cancellationToken)
        )
        {
            (result, _, _) = await TryAsync(method, hold.Again(request), cancellationToken);
        }

        return result;
    }

    /// <returns>The result for the client, the called server, and the original error if that server itself has failed.</returns>
    private async ValueTask<(RpcResult<TReply> Result, ServerAddress? Server, RpcError? Fault)> TryAsync<
        TRequest,
        TReply
    >(RpcMethod<TRequest, TReply> method, TRequest request, CancellationToken cancellationToken)
    {
        if (Current() is not { } server)
        {
            return (new RpcError(RpcErrorCode.Unavailable, WellKnownErrors.NoServers), Server: null, Fault: null);
        }

        var checkProbes = Probes.CreateWatch(server, method, request);
        RpcResult<TReply> result;
        try
        {
            result = await _remote.CallWhileCurrentAsync(
                server,
                method,
                request,
                () => Servers.Contains(server) ? checkProbes() : WatchedCalls.Lost(server),
                _time,
                cancellationToken
            );
        }
        catch (OperationCanceledException) when (request is not QueryOptions { MinQueryIndex: > 0 })
        {
            // Many clients give up before an error can reveal a server that hangs or has no leader.
            Probes.Suspect(server);
            throw;
        }

        if (result.Error is not { } error)
        {
            NoteAge(server, request, result.Value);
            return (result, server, Fault: null);
        }

        var fault = error.IsFailureOfCalledServer ? error : null;
        if (fault is not null)
        {
            Failed(server, fault);
        }
        else if (error.Code == RpcErrorCode.Unavailable && IsForOtherDatacenter(server, request))
        {
            // Only this server may lack a path to that datacenter, which no probe shows.
            SwitchFrom(server);
        }

        var keepsText = fault?.Code == RpcErrorCode.ServerUnreachable || method.IsGrpc;
        return (keepsText ? error : error.ToForwarded(), server, fault);
    }

    private void SwitchFrom(ServerAddress server)
    {
        lock (_gate)
        {
            _choice.Failed(server);
            _choice.Prefer(Probes.Rank);
        }
    }

    private void Failed(ServerAddress server, RpcError error)
    {
        SwitchFrom(server);
        Probes.Suspect(server);

        // While the datacenter has no leader, every server returns this error, and none is at fault.
        if (error.Code != RpcErrorCode.NoLeader)
        {
            Report(server, error);
        }
    }

    private void Report(ServerAddress server, RpcError error)
    {
        _metrics.Failed();
        if (_failures.IsDue(out var suppressed))
        {
            LogServerFailed(_logger, server.Name, error.Text, suppressed);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "RPC failed to server, trying the next server: server={Server} error={Error} failed_since_last_line={Suppressed}"
    )]
    private static partial void LogServerFailed(ILogger logger, string server, string error, long suppressed);
}
