using Praetor.Foundation.Loops;
using Praetor.Links;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Servers;

// This part switches to another server even though no call to the current server has failed.
public sealed partial class RemoteServerLink
{
    // As in Consul, an agent picks a new server about this often, and less often in large pools.
    private static readonly TimeSpan RebalanceMin = TimeSpan.FromMinutes(2);
    private const double RebalancesPerSecond = 64;

    // A server in the same datacenter reports its leader within milliseconds. Each hanging server adds this delay to a
    // request that has already been held.
    private static readonly TimeSpan LeaderSearchMax = TimeSpan.FromSeconds(1);

    // Long enough for every subscription to notice and move, which takes a second.
    private static readonly TimeSpan AvoidedFor = TimeSpan.FromSeconds(30);

    // The longest election timeout, with raft_multiplier = 10. For that long, a healthy follower still names a leader
    // that has frozen.
    private static readonly TimeSpan BehindMax = TimeSpan.FromSeconds(20);

    private static readonly RpcError Behind = new(
        RpcErrorCode.Unavailable,
        "the server has fallen behind its leader; check its disk and its log"
    );

    private readonly WakeSignal _wake = new(time);

    // The server of the last slow call, until the loop has checked it.
    private volatile ServerAddress? _slow;

    // Guarded by _gate.
    private (ServerAddress Server, long Since)? _avoided;

    /// <summary>
    /// <see cref="Servers"/> without a server whose state has stopped changing. That is a server that was recently
    /// found to lag, or to have no leader while another server had one.
    /// </summary>
    public IReadOnlyList<ServerAddress> ServersForSubscriptions
    {
        get
        {
            lock (_gate)
            {
                return _avoided is var (server, since) && time.GetElapsedTime(since) < AvoidedFor && _choice.Count > 1
                    ? [.. _choice.Order.Where(it => it != server)]
                    : _choice.Order;
            }
        }
    }

    /// <summary>
    /// Switches servers periodically, and when calls are slow because the current server has no leader. Runs until the
    /// agent stops.
    /// </summary>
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
    /// Checks the server of a slow call. A server without a leader holds requests for longer than many clients wait,
    /// and a hanging server never responds. Such calls are cancelled before an error can reveal the fault.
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
            && await QueryLeaderAsync(server, stopping) is { } fault
        )
        {
            await TryChooseServerWithLeaderAsync(server, fault, stopping);
        }

        // Check the servers at most once per interval, however many calls are slow.
        await Task.Delay(LeaderSearchMax, time, stopping);
        _slow = null;
    }

    /// <summary>
    /// Records that a call has taken a second or was cancelled. Both are normal for blocking queries, which are
    /// ignored.
    /// </summary>
    private void NoteSlow<TRequest>(ServerAddress server, TRequest request)
    {
        if (request is not QueryOptions { MinQueryIndex: > 0 })
        {
            _slow = server;
            _wake.Raise();
        }
    }

    /// <summary>
    /// A follower with a full disk responds at once and knows its leader. Only the age of its stale responses shows the
    /// fault. The age of a response from another datacenter says nothing about the server that forwarded it.
    /// </summary>
    private void LeaveIfBehind<TRequest, TReply>(ServerAddress server, TRequest request, TReply reply)
    {
        if (
            reply is not QueryMeta { KnownLeader: true } meta
            || meta.LastContact.ToTimeSpan() <= BehindMax
            || (request is IServerRequest { Datacenter: { Length: > 0 } requested } && requested != server.Datacenter)
        )
        {
            return;
        }

        lock (_gate)
        {
            _choice.Failed(server);
            _avoided = (server, time.GetTimestamp());
        }

        Report(server, Behind);
    }

    /// <summary>Switches to the first other server that knows a leader.</summary>
    private async ValueTask<bool> TryChooseServerWithLeaderAsync(
        ServerAddress leaderless,
        RpcError fault,
        CancellationToken cancellationToken
    )
    {
        foreach (var server in Servers.Where(it => it != leaderless))
        {
            if (await QueryLeaderAsync(server, cancellationToken) is null)
            {
                lock (_gate)
                {
                    _choice.Failed(leaderless);
                    _choice.Choose(server);
                    _avoided = (leaderless, time.GetTimestamp());
                }

                Report(leaderless, fault);
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns null if the server reports a leader in time, and an error otherwise.</summary>
    private async ValueTask<RpcError?> QueryLeaderAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        var leader = await CallDeadline.RunAsync(
            ended => remote.CallAsync(server, StatusMethods.Leader, new(), ended),
            LeaderSearchMax,
            time,
            cancellationToken
        );
        return leader.Error ?? (leader.Value.Length > 0 ? null : RpcError.NoLeader);
    }
}
