using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Links;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;

namespace Praetor.Agent.Streaming;

/// <summary>
/// Which subscription answers a query. The token is part of it: the server leaves out what the token may not read.
/// </summary>
internal readonly record struct ViewKey(string Datacenter, string Service, bool IsConnect, string Token, string Peer)
{
    /// <summary>
    /// The names and the token of a view, which the agent and a server keep. Queries with longer ones wait at a server.
    /// </summary>
    public const int LengthMax = 1024;

    public int Length => Datacenter.Length + Peer.Length + Service.Length + Token.Length;

    public static ViewKey Of(ServiceSpecificRequest request) =>
        new(
            request.Datacenter,
            NameCase.Lower(request.ServiceName),
            request.Connect,
            request.Token,
            NameCase.Lower(request.PeerName)
        );
}

/// <summary>
/// The reply of a server that had the same instances as a view, and the timestamp at which its call began.
/// </summary>
internal sealed record Confirmation(long RequestedAt, QueryMeta Reply);

/// <summary>
/// The instances of a service as a subscription delivers them, for all queries that wait for them. Its loop subscribes
/// again when the subscription ends, at the next server if the connection broke or the server is lost.
/// </summary>
/// <param name="key">What it is a view of.</param>
/// <param name="servers">The servers that can be asked, in the order in which they are tried.</param>
/// <param name="remote">Subscribes.</param>
/// <param name="unusedViews">What the views that no client uses may hold together.</param>
/// <param name="pool">The instances of all views.</param>
/// <param name="time">For pauses and for the end of unused views.</param>
/// <param name="jitter">Varies the pauses: all agents lose a server at the same moment.</param>
/// <param name="logger">Receives a line when the view ends because no server serves it.</param>
internal sealed partial class ServiceView(
    ViewKey key,
    Func<IReadOnlyList<ServerAddress>> servers,
    IRemoteSubscriptions remote,
    ByteBudget unusedViews,
    InstancePool pool,
    TimeProvider time,
    Jitter jitter,
    ILogger logger
) : IDisposable
{
    // As in Consul.
    private static readonly TimeSpan UnusedMax = TimeSpan.FromMinutes(20);

    // For a view that is not worth keeping: long enough for a client that asks again as soon as it has its answer.
    private static readonly TimeSpan UnusedBriefly = TimeSpan.FromSeconds(2);

    // A working subscription reaches the index of a client within milliseconds.
    private static readonly TimeSpan CatchUpMax = TimeSpan.FromSeconds(1);

    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(25));

    private readonly ResettableTimeout _unused = new(Timeout.InfiniteTimeSpan, time, CancellationToken.None);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly ViewContent _content = new(pool);
    private readonly BudgetClaim _kept = new(unusedViews, client: null, bytesFree: 0);
    private TaskCompletionSource _changed = NewSignal();
    private int _callers;
    private long _snapshotAt;
    private bool _isOver;
    private bool _isSubscribed;
    private Confirmation? _confirmation;

    public ViewKey Key => key;

    public bool IsOver => Volatile.Read(ref _isOver);

    /// <inheritdoc cref="ViewContent.Bytes"/>
    public long Bytes
    {
        get
        {
            lock (_gate)
            {
                return _content.Bytes;
            }
        }
    }

    /// <summary>
    /// Follows the service until stopping, until no client has asked for a while, or until a server does not serve it.
    /// </summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping, _unused.Token);
        try
        {
            var failures = 0;
            var status = CallStatus.Ok;
            while (IsServed(status))
            {
                // A server that demands a new subscription gets it at once, unless it has sent nothing but that demand.
                var isReset = status.Code == CallCode.Aborted;
                if (failures > (isReset ? 1 : 0))
                {
                    await Task.Delay(Retries.After(failures, jitter), time, ended.Token);
                }

                (status, var hasWorked) = await FollowAsync(ServerAfter(failures), isReset, ended.Token);
                Unsubscribed();
                failures = hasWorked ? 1 : failures + 1;
            }

            LogNotServed(logger, key.Service, status.Text);
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The agent stops, or no client has used the view for a while.
        }
        finally
        {
            End();
        }
    }

    /// <summary>
    /// Begins to use the view; false if it has ended. A caller that entered must <see cref="Leave"/>.
    /// </summary>
    public bool TryEnter()
    {
        lock (_gate)
        {
            if (_isOver || _unused.IsOver)
            {
                return false;
            }

            _callers++;
            _kept.TryResize(0);
            _unused.Restart(Timeout.InfiniteTimeSpan);
            return true;
        }
    }

    /// <param name="mayBeKept">False if the view is to end soon unless another caller uses it.</param>
    public void Leave(bool mayBeKept = true)
    {
        lock (_gate)
        {
            if (--_callers == 0 && !_isOver)
            {
                // The view of a caller that may not read the service is empty, like that of a name which was made up.
                var isKept = mayBeKept && _content.Bytes > 0 && _kept.TryResize(_content.Bytes);
                _unused.Restart(isKept ? UnusedMax : UnusedBriefly);
            }
        }
    }

    /// <summary>
    /// The instances, once their index is above the caller's or the wait is over. Null if there is nothing to answer
    /// with: then a server must be asked.
    /// </summary>
    public async ValueTask<IndexedCheckServiceNodes?> ReadAsync(ulong minIndex, CancellationToken waitOver)
    {
        int? restores = null;
        while (true)
        {
            Task changed;
            bool isBehind;
            lock (_gate)
            {
                restores ??= _content.Restores;
                // As a server does: those who wait while the state is restored get the restored one.
                var isResponse =
                    _content.Index > minIndex || _content.Restores > restores || waitOver.IsCancellationRequested;
                if (_isOver || isResponse)
                {
                    return _isOver || _content.Index == 0
                        ? null
                        : new IndexedCheckServiceNodes
                        {
                            Index = _content.Index,
                            Nodes = _content.Instances,
                            SnapshotAt = _snapshotAt,
                        };
                }

                changed = _changed.Task;
                isBehind = _content.Index > 0 && _content.Index < minIndex;
            }

            try
            {
                await changed.WaitAsync(isBehind ? CatchUpMax : Timeout.InfiniteTimeSpan, time, waitOver);
            }
            catch (TimeoutException)
            {
                // Either the view lags, or the client's index predates a snapshot restore. Only a server can tell,
                // because this view may have been created after the restore.
                return null;
            }
            catch (OperationCanceledException)
            {
                // The wait is over: the next round answers with what is there.
            }
        }
    }

    /// <summary>
    /// Compares the view with a server's version. A confirmation lasts until the next one, a new snapshot, or the end
    /// of the subscription.
    /// </summary>
    public void Confirm(ServiceVersion version, Confirmation confirmation)
    {
        lock (_gate)
        {
            var isSame = version.Index == _content.Index && version.Instances == _content.Instances.Count;
            _confirmation = isSame && _isSubscribed && !_content.AwaitsSnapshot ? confirmation : null;
        }
    }

    /// <summary>The instances, which are at least as new as the confirmation; null without one.</summary>
    public (InstanceList Instances, ulong Index, Confirmation Confirmation)? ReadConfirmed()
    {
        lock (_gate)
        {
            return _confirmation is null || _isOver ? null : (_content.Instances, _content.Index, _confirmation);
        }
    }

    public void Dispose() => _unused.Dispose();

    /// <summary>
    /// Whether it makes sense to subscribe again. Before the first snapshot any failure ends the view: its callers then
    /// ask by RPC, which has retries of its own and the right errors. A token that is no longer valid ends it at any
    /// time.
    /// </summary>
    private bool IsServed(CallStatus status)
    {
        lock (_gate)
        {
            return status.Code is CallCode.Ok or CallCode.Aborted
                || (
                    status.Code != CallCode.Unimplemented
                    && _content.Index > 0
                    && RpcError.FromReply(status.Text).Kind != RpcErrorKind.PermissionDenied
                );
        }
    }

    private ServerAddress? ServerAfter(int failures) =>
        servers() is { Count: > 0 } alive ? alive[failures % alive.Count] : null;

    /// <summary>Follows one subscription to its end.</summary>
    /// <returns>How it ended, and whether it delivered anything.</returns>
    private async Task<(CallStatus Status, bool HasWorked)> FollowAsync(
        ServerAddress? server,
        bool isReset,
        CancellationToken cancellationToken
    )
    {
        if (server is null)
        {
            return (new CallStatus(CallCode.Unavailable, WellKnownErrors.NoServers), false);
        }

        var hasWorked = false;
        var events = remote.SubscribeWhileCurrentAsync(
            server,
            NewRequest(isReset),
            () => servers().Contains(server) ? null : WatchedCalls.Lost(server),
            time,
            cancellationToken
        );
        await foreach (var it in events)
        {
            if (it is SubscriptionEnd end)
            {
                return (end.Status, hasWorked);
            }

            hasWorked = true;
            Apply(it);
        }

        return (new CallStatus(CallCode.Unavailable, "the subscription ended without a status"), hasWorked);
    }

    private SubscribeRequest NewRequest(bool isReset)
    {
        lock (_gate)
        {
            _isSubscribed = true;
            return new SubscribeRequest
            {
                Topic = key.IsConnect ? SubscriptionTopic.ServiceHealthConnect : SubscriptionTopic.ServiceHealth,
                Key = key.Service,
                PeerName = key.Peer,
                Datacenter = key.Datacenter,
                Token = key.Token,
                // The token's rights may have changed while there was no subscription.
                Index = _content.Begin(isReset || key.Token.Length > 0),
            };
        }
    }

    private void Apply(SubscriptionEvent it)
    {
        lock (_gate)
        {
            _confirmation = it is SnapshotBegin ? null : _confirmation;
            _snapshotAt = it is SnapshotEnd ? time.GetTimestamp() : _snapshotAt;
            if (_content.Apply(it))
            {
                _changed.SetResult();
                _changed = NewSignal();
            }
        }
    }

    private void Unsubscribed()
    {
        lock (_gate)
        {
            (_isSubscribed, _confirmation) = (false, null);
        }
    }

    private void End()
    {
        lock (_gate)
        {
            _isOver = true;
            _kept.Dispose();
            _changed.SetResult();
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    [LoggerMessage(
        EventId = 11951,
        Level = LogLevel.Debug,
        Message = "Streaming is not available for a service, its blocking queries go to the servers: service={Service} reason={Reason}"
    )]
    private static partial void LogNotServed(ILogger logger, string service, string reason);
}
