using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;

namespace Praetor.Agent.Streaming;

/// <summary>
/// Identifies the subscription that serves a query. It includes the token, because the server filters the events by
/// ACLs.
/// </summary>
internal readonly record struct ViewKey(string Datacenter, ServiceKey Service, bool IsConnect, string Token)
{
    /// <summary>
    /// Limits the total length of a view's names and token, which both the agent and a server keep in memory. Longer
    /// queries block at a server instead.
    /// </summary>
    public const int LengthMax = 1024;

    public int Length => Datacenter.Length + Service.Peer.Length + Service.Name.Length + Token.Length;

    public static ViewKey FromRequest(ServiceSpecificRequest request) =>
        new(
            request.Datacenter,
            new ServiceKey(NameCase.Lower(request.ServiceName), NameCase.Lower(request.PeerName)),
            request.Connect,
            request.Token
        );
}

/// <summary>
/// The reply of a server that had the same instances as a view, and the timestamp at which its call began.
/// </summary>
internal sealed record Confirmation(long RequestedAt, QueryMeta Reply);

/// <summary>
/// Holds the instances of a service from one subscription, for all blocking queries on that service. Its loop
/// resubscribes when the subscription closes, and uses the next server if the connection broke or the server is gone.
/// </summary>
/// <param name="servers">Returns the available servers, in the order in which they are tried.</param>
/// <param name="remote">Subscribes.</param>
/// <param name="unusedViews">The memory budget that all unused views share.</param>
/// <param name="pool">The instances of all views.</param>
/// <param name="time">The clock for retries and for the expiry of unused views.</param>
/// <param name="jitter">Randomizes the retry delays, because all agents lose a server at the same time.</param>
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

    // For a view that is not worth keeping. It is long enough for a client that repeats its query immediately.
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
    private bool _isInterrupted;
    private Confirmation? _confirmation;

    /// <inheritdoc cref="ServiceViews.CheckServer"/>
    public Func<ServerAddress, string?> CheckServer { get; init; } = static _ => null;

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

    /// <summary>Keeps the subscription until the agent stops, the view expires or a server cannot serve it.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping, _unused.Token);
        try
        {
            var failures = 0;
            var status = CallStatus.Ok;
            while (IsServed(status))
            {
                // Resubscribe immediately after a reset by the server, unless the subscription delivered no events.
                var isReset = status.Code == CallCode.Aborted;
                if (failures > (isReset ? 1 : 0))
                {
                    await Task.Delay(Retries.After(failures, jitter), time, ended.Token);
                }

                (status, var hasWorked) = await FollowAsync(ServerAfter(failures), isReset, ended.Token);
                Unsubscribed(isInterrupted: status.Code != CallCode.Aborted);
                failures = hasWorked ? 1 : failures + 1;
            }

            LogNotServed(logger, key.Service.Name, status.Text);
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
    /// Starts using the view, or returns false if it is closed. After a success, the caller must call
    /// <see cref="Leave"/>.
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

    /// <param name="mayBeKept">False makes the view expire soon, unless another caller uses it.</param>
    public void Leave(bool mayBeKept = true)
    {
        lock (_gate)
        {
            if (--_callers == 0 && !_isOver)
            {
                // Empty views are not kept. Any client can create them, for services that do not exist or that it may
                // not read. For a small service, the subscription takes more memory than the content.
                var isKept = mayBeKept && _content.Bytes > 0 && _kept.TryResize(_content.Bytes + MemoryCosts.Request);
                _unused.Restart(isKept ? UnusedMax : UnusedBriefly);
            }
        }
    }

    /// <summary>
    /// Returns the instances when their index exceeds the client's index, or at the timeout. Null means that the view
    /// cannot serve the query, and the caller must send it to a server.
    /// </summary>
    /// <param name="minIndex">The client's index.</param>
    /// <param name="mustBeCurrent">
    /// Whether the view must not serve the query between the loss of a subscription and the next event. A resumed
    /// subscription sends nothing until the service changes, so the view cannot tell sooner that it is current again.
    /// </param>
    /// <param name="waitOver">Is cancelled at the timeout.</param>
    public async ValueTask<IndexedCheckServiceNodes?> ReadAsync(
        ulong minIndex,
        bool mustBeCurrent,
        CancellationToken waitOver
    )
    {
        int? restores = null;
        while (true)
        {
            Task changed;
            bool isBehind;
            lock (_gate)
            {
                if (mustBeCurrent && _isInterrupted)
                {
                    return null;
                }

                restores ??= _content.Restores;
                // As on a server, a snapshot restore wakes the blocking queries.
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
                // The wait has timed out. The next iteration returns the current content.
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
    /// Whether to subscribe again. Before the first snapshot, any failure closes the view. Its callers then fall back
    /// to RPC, which has its own retries and the correct errors. An invalid token closes the view at any time.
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
            () => servers().Contains(server) ? CheckServer(server) : WatchedCalls.Lost(server),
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
                Key = key.Service.Name,
                PeerName = key.Service.Peer,
                Datacenter = key.Datacenter,
                Token = key.Token,
                // Request a new snapshot for a token, whose permissions may have changed between subscriptions.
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
                _isInterrupted = false;
                _changed.SetResult();
                _changed = NewSignal();
            }
        }
    }

    private void Unsubscribed(bool isInterrupted)
    {
        lock (_gate)
        {
            (_isSubscribed, _confirmation) = (false, null);
            if (isInterrupted && !_isInterrupted)
            {
                _isInterrupted = true;
                _changed.SetResult();
                _changed = NewSignal();
            }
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
        LogLevel.Debug,
        "Streaming is not available for a service, its blocking queries go to the servers: service={Service} reason={Reason}"
    )]
    private static partial void LogNotServed(ILogger logger, string service, string reason);
}
