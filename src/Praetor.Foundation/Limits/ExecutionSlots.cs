namespace Praetor.Foundation.Limits;

/// <summary>
/// Limits how many work items one client, or a group of clients, has in the thread pool at a time. Thread-safe.
/// </summary>
/// <remarks>
/// The pool's global queue is first in, first out, so it serves the owners of different slots in rotation. Among
/// clients that share slots, a free slot goes to the client that has used the least processor time lately.
/// </remarks>
internal sealed class ExecutionSlots(int count)
{
    // New requests of one client. This is twice the streams of an RPC connection. Further requests are rejected at
    // once.
    private const int WaitingMax = 16_384;

    // Requests that have begun go first, because they hold memory and locks. Every fourth slot goes to a new request.
    private const int NewRequestPeriod = 4;

    // A lookup takes microseconds, and a long list takes longer than this.
    private static readonly TimeSpan CostlyMin = TimeSpan.FromMilliseconds(2);

    private readonly int _count = count;

    // Changed without the lock, so that a request takes no lock while slots are free.
    private int _free = count;
    private int _waitingCount;

    // How many of the latest work items were costly. A lost update does no harm.
    private int _costlyInRow;

    // Guards the fields below. A client's open requests bound the number of its continuations.
    private readonly Lock _gate = new();
    private readonly Backlog<Action> _continuations = new();
    private readonly Backlog<NewRequest> _newRequests = new();
    private int _dispatched;

    /// <summary>Takes a slot if one is free and no work waits. The caller must <see cref="Release"/> it.</summary>
    /// <remarks>
    /// While the work is costly, all work is queued. The pool has fewer threads than there are slots, so each request of
    /// a burst would otherwise find a free slot, and the burst would wait in the pool, in front of the vital calls.
    /// </remarks>
    public bool TryTake() => Volatile.Read(ref _waitingCount) == 0 && _costlyInRow <= _count && TryTakeFree();

    /// <summary>Queues a new request. True means that it has a slot, and false that its deadline has passed.</summary>
    public Task<bool> WaitAsync(QueueClient client)
    {
        // The request continues inside the work item that completes this source.
        var admitted = new TaskCompletionSource<bool>();
        lock (_gate)
        {
            if (_newRequests.Find(client)?.Count >= WaitingMax)
            {
                return Task.FromResult(false);
            }

            _newRequests.Add(client, new NewRequest(client, admitted, client.Now));
            Interlocked.Increment(ref _waitingCount);
            DispatchLocked();
        }

        return admitted.Task;
    }

    /// <summary>Runs the continuation of an admitted request in a slot, which the continuation must release.</summary>
    public void Continue(QueueClient client, Action continuation)
    {
        if (TryTake())
        {
            Schedule(continuation);
            return;
        }

        lock (_gate)
        {
            _continuations.Add(client, continuation);
            Interlocked.Increment(ref _waitingCount);
            DispatchLocked();
        }
    }

    /// <param name="occupied">For how long the slot was held.</param>
    public void Release(TimeSpan occupied)
    {
        _costlyInRow = occupied > CostlyMin ? _costlyInRow + 1 : 0;
        Interlocked.Increment(ref _free);
        if (Volatile.Read(ref _waitingCount) > 0)
        {
            lock (_gate)
            {
                DispatchLocked();
            }
        }
    }

    /// <summary>
    /// Rejects overdue requests. Call it periodically, because the client may not be served for long.
    /// </summary>
    /// <returns>Whether the client had any work waiting.</returns>
    public bool RejectOverdue(QueueClient client)
    {
        lock (_gate)
        {
            var waiting = _newRequests.Find(client);
            var hadWork = waiting?.Count > 0 || _continuations.Find(client)?.Count > 0;
            while (waiting?.Count > 0 && waiting.Peek().IsOverdue)
            {
                Interlocked.Decrement(ref _waitingCount);
                Schedule(waiting.Dequeue().Reject);
            }

            return hadWork;
        }
    }

    /// <summary>Call it after the clients' processor times have decayed.</summary>
    public void Reorder()
    {
        lock (_gate)
        {
            _continuations.Reorder();
            _newRequests.Reorder();
        }
    }

    private bool TryTakeFree()
    {
        for (var free = Volatile.Read(ref _free); free > 0; free = Volatile.Read(ref _free))
        {
            if (Interlocked.CompareExchange(ref _free, free - 1, free) == free)
            {
                return true;
            }
        }

        return false;
    }

    private void DispatchLocked()
    {
        while (_waitingCount > 0 && TryTakeFree())
        {
            Interlocked.Decrement(ref _waitingCount);
            var begun = _continuations.FindNext();
            var fresh = begun is null || ++_dispatched % NewRequestPeriod == 0 ? _newRequests.FindNext() : null;
            switch (fresh?.Dequeue())
            {
                case { IsOverdue: true } overdue:
                    Interlocked.Increment(ref _free);
                    Schedule(overdue.Reject);
                    break;
                case { } request:
                    Schedule(request.Admit);
                    break;
                default:
                    Schedule(begun!.Dequeue()); // Some work waits, and no new request was found.
                    break;
            }
        }
    }

#pragma warning disable RS0030 // The simulations have no ports, and so no fair queue.
    private static void Schedule(Action work) =>
        ThreadPool.UnsafeQueueUserWorkItem(static it => it(), work, preferLocal: false);
#pragma warning restore RS0030

    private sealed class NewRequest(QueueClient client, TaskCompletionSource<bool> admitted, long queuedAt)
    {
        public bool IsOverdue => client.IsOverdue(queuedAt);

        public void Admit() => admitted.SetResult(true);

        public void Reject() => admitted.SetResult(false);
    }
}
