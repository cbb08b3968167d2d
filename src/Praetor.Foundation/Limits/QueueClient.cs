using System.Net;

namespace Praetor.Foundation.Limits;

/// <summary>
/// One client of the <see cref="FairQueue"/>: admits its requests, runs them, and records what they use. Thread-safe.
/// </summary>
public sealed class QueueClient
{
    // An idle client agent keeps up to 32 streams open on each of its two connections.
    private const int BusyOpenCount = 100;

    private readonly FairQueue _queue;
    private readonly ExecutionSlots _slots;
    private long _processorTicks;
    private long _requests;

    // The part of the processor time that comes from earlier periods.
    private TimeSpan _carriedTime;
    private volatile ClientUse _lastPeriod = ClientUse.None;

    // Guards the lists, which have an action for each open request that closes the request.
    private readonly Lock _gate = new();
    private readonly LinkedList<Action> _open = [];
    private readonly LinkedList<Action> _lockQueries = [];

    internal QueueClient(ClientId id, FairQueue queue, ExecutionSlots slots)
    {
        Id = id;
        _queue = queue;
        _slots = slots;
    }

    /// <summary>
    /// The client whose request the calling code belongs to; null outside of a request and in an exempt or small one.
    /// </summary>
    public static QueueClient? Current => (SynchronizationContext.Current as RequestContext)?.Client;

    public ClientId Id { get; }

    public bool IsAnonymous => Id.Level == ClientLevel.Anonymous;

    /// <summary>The table that all clients of the queue share.</summary>
    public LockedKeys LockedKeys => _queue.LockedKeys;

    /// <summary>How long the client has occupied slots lately. <see cref="FairQueue.Age"/> lets it decay.</summary>
    public TimeSpan ProcessorTime => new(Volatile.Read(ref _processorTicks));

    /// <summary>What the client has used between the last two calls of <see cref="FairQueue.Age"/>.</summary>
    public ClientUse LastPeriod => _lastPeriod;

    /// <summary>Where the client's last request came from. Null for a Unix socket, and if it is not known.</summary>
    public IPAddress? LastAddress { get; internal set; }

    /// <summary>How many blocking queries, streams and other slow requests the client has open.</summary>
    public int OpenCount => _open.Count + _lockQueries.Count;

    /// <summary>Whether the client has so many requests open that it is shed before other clients.</summary>
    internal bool IsBusy => OpenCount >= BusyOpenCount;

    /// <summary>False if ACLs are enabled and the client has no token that the agent knows to be valid.</summary>
    public bool IsVerified => _queue.Identify is null || Id.Name is string;

    /// <summary>Charges the <see cref="MemoryAccount"/> for a new request, before the request waits for a slot.</summary>
    /// <returns>Null if there is no room. The rejection has then been counted.</returns>
    public MemoryLease? TryLease(RequestKind kind, long bytes = MemoryCosts.Request)
    {
        var lease = _queue.Memory.TryLease(this, kind, bytes);
        if (lease is null)
        {
            Rejections.Count(RejectionReason.RequestMemory);
        }

        return lease;
    }

    /// <summary>
    /// A claim on the memory for requests in flight. Up to <paramref name="bytesFree"/> it takes nothing.
    /// </summary>
    public BudgetClaim NewClaim(long bytesFree) =>
        new(IsAnonymous ? _queue.Memory.AnonymousBuffers : _queue.Memory.Buffers, Id.Name, bytesFree)
        {
            Queue = _queue,
        };

    /// <summary>Waits for a slot for a new request.</summary>
    /// <returns>Why the request is rejected. If null, the caller must call <see cref="RunAsync"/> at once.</returns>
    public ValueTask<RejectionReason?> AdmitAsync(RequestKind kind)
    {
        Interlocked.Increment(ref _requests);
        if (_queue.Pressure.Sheds(this, kind))
        {
            return new(Reject(RejectionReason.MemoryPressure));
        }

        return kind == RequestKind.Exempt || GetSlots(kind).TryTake() ? default : WaitForSlotAsync(kind);
    }

    /// <summary>
    /// Runs an admitted request. It gives up its slot whenever it awaits, and queues for a slot to continue.
    /// </summary>
    /// <param name="close">
    /// Aborts the request under memory pressure, from any thread; null if the request holds little.
    /// </param>
    public ValueTask RunAsync<TRequest>(
        RequestKind kind,
        TRequest request,
        Func<TRequest, ValueTask> handle,
        Action? close
    ) =>
        kind switch
        {
            RequestKind.Exempt => handle(request),
            RequestKind.SmallWrite => BeginInSlotAsync(kind, request, handle),
            _ => RunInContextAsync(kind, request, handle, close),
        };

    /// <summary>Counts a request or a stream as open until the result is disposed.</summary>
    /// <param name="close">Aborts it under memory pressure. May be called just after the disposal.</param>
    /// <param name="isLockQuery">Whether to close it only if the client has very many such queries.</param>
    public OpenRequest Open(Action close, bool isLockQuery = false)
    {
        lock (_gate)
        {
            return new OpenRequest(this, (isLockQuery ? _lockQueries : _open).AddLast(close));
        }
    }

    internal long Now => _queue.Time.GetTimestamp();

    internal bool IsOverdue(long queuedAt) => _queue.Time.GetElapsedTime(queuedAt) > _queue.Timeout;

    internal void Continue(RequestKind kind, Action continuation) => GetSlots(kind).Continue(this, continuation);

    internal void ReleaseSlot(RequestKind kind, long takenAt)
    {
        var occupied = _queue.Time.GetElapsedTime(takenAt);
        Charge(occupied);
        GetSlots(kind).Release(occupied);
    }

    private ExecutionSlots GetSlots(RequestKind kind) =>
        kind.IsOrdinaryRead && !IsAnonymous ? _queue.ReadSlots : _slots;

    /// <returns>Whether the client is still active.</returns>
    internal bool Age(TimeSpan period)
    {
        var (requests, used) = (Interlocked.Exchange(ref _requests, 0), ProcessorTime);
        _lastPeriod =
            period > TimeSpan.Zero
                ? new(requests / period.TotalSeconds, (used - _carriedTime) / period)
                : ClientUse.None;
        _carriedTime = used - used / 2;
        Charge(-used / 2);
        var isWaiting = _slots.RejectOverdue(this) | _queue.ReadSlots.RejectOverdue(this);
        return isWaiting || requests > 0 || OpenCount > 0 || ProcessorTime > TimeSpan.FromMilliseconds(1);
    }

    private void Charge(TimeSpan time) => Interlocked.Add(ref _processorTicks, time.Ticks);

    /// <returns>False if the client has no request that may be closed.</returns>
    internal bool TryCloseNewest()
    {
        Action close;
        lock (_gate)
        {
            var requests = _open.Count == 0 && _lockQueries.Count > BusyOpenCount ? _lockQueries : _open;
            if (requests.Last is not { } newest)
            {
                return false;
            }

            close = newest.Value;
            requests.Remove(newest);
        }

        MemoryPressure.CloseOne(close, RejectionReason.MemoryPressure);
        return true;
    }

    private async ValueTask RunInContextAsync<TRequest>(
        RequestKind kind,
        TRequest request,
        Func<TRequest, ValueTask> handle,
        Action? close
    )
    {
        using var context = RequestContext.Enter(this, kind);
        var running = BeginInSlotAsync(kind, request, handle);
        using var open = running.IsCompleted || close is null ? default : Open(close, kind == RequestKind.LockQuery);
        await running;
    }

    private ValueTask BeginInSlotAsync<TRequest>(RequestKind kind, TRequest request, Func<TRequest, ValueTask> handle)
    {
        var began = Now;
        try
        {
            return handle(request);
        }
        finally
        {
            ReleaseSlot(kind, began);
        }
    }

    private async ValueTask<RejectionReason?> WaitForSlotAsync(RequestKind kind)
    {
        var began = Now;
        var hasSlot = await GetSlots(kind).WaitAsync(this);
        _queue.Waited?.Invoke(Id.Level, _queue.Time.GetElapsedTime(began));
        return hasSlot ? null : Reject(RejectionReason.QueueTimeout);
    }

    private static RejectionReason Reject(RejectionReason reason)
    {
        Rejections.Count(reason);
        return reason;
    }

    /// <summary>
    /// An entry in a client's list of open requests. Disposing it twice, or disposing the default, does nothing.
    /// </summary>
    public readonly struct OpenRequest(QueueClient? client, LinkedListNode<Action> entry) : IDisposable
    {
        public void Dispose()
        {
            if (client is null)
            {
                return;
            }

            lock (client._gate)
            {
                entry.List?.Remove(entry);
            }
        }
    }
}
