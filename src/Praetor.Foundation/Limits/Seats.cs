namespace Praetor.Foundation.Limits;

/// <summary>
/// Limits how many work items one client, or one level of clients, has in the thread pool at a time. Thread-safe.
/// </summary>
/// <remarks>
/// The pool's global queue is first in, first out, so it serves the owners of different seats in rotation. Among
/// clients that share seats, a free seat goes to the client that has used the least processor time lately.
/// </remarks>
internal sealed class Seats(int count)
{
    // New requests of one client. This is twice the streams of an RPC connection. Further requests are rejected at
    // once.
    private const int WaitingMax = 16_384;

    // Requests that have begun go first, because they hold memory and locks. Every eighth seat goes to a new request.
    private const int NewRequestPeriod = 8;

    // Changed without the lock, so that a request takes no lock while seats are free.
    private int _free = count;
    private int _backlogCount;

    // Guards the backlogs and their content.
    private readonly Lock _gate = new();
    private readonly Dictionary<QueueClient, Backlog> _backlogs = [];

    /// <summary>Takes a seat if one is free and no work waits. The caller must <see cref="Release"/> it.</summary>
    public bool TryTake() => Volatile.Read(ref _backlogCount) == 0 && TryTakeFree();

    /// <summary>Queues a new request. True means that it has a seat, and false that its deadline has passed.</summary>
    public Task<bool> WaitAsync(QueueClient client)
    {
        // The request continues inside the work item that completes this source.
        var seated = new TaskCompletionSource<bool>();
        lock (_gate)
        {
            var waiting = BacklogLocked(client).NewRequests;
            if (waiting.Count >= WaitingMax)
            {
                return Task.FromResult(false);
            }

            waiting.Enqueue((seated, client.Now));
            DispatchLocked();
        }

        return seated.Task;
    }

    /// <summary>Runs the continuation of an admitted request in a seat, which the continuation must release.</summary>
    public void Continue(QueueClient client, Action continuation)
    {
        if (TryTake())
        {
            Schedule(continuation);
            return;
        }

        lock (_gate)
        {
            BacklogLocked(client).Continuations.Enqueue(continuation);
            DispatchLocked();
        }
    }

    public void Release()
    {
        Interlocked.Increment(ref _free);
        if (Volatile.Read(ref _backlogCount) > 0)
        {
            lock (_gate)
            {
                DispatchLocked();
            }
        }
    }

    /// <summary>
    /// Rejects overdue requests, as each release does. Call it periodically, because all seats may be blocked for long.
    /// </summary>
    /// <returns>Whether the client had any work waiting.</returns>
    public bool RejectOverdue(QueueClient client)
    {
        lock (_gate)
        {
            var backlog = _backlogs.GetValueOrDefault(client);
            backlog?.RejectOverdue(client);
            return backlog is not null;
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

    private Backlog BacklogLocked(QueueClient client)
    {
        if (!_backlogs.TryGetValue(client, out var backlog))
        {
            _backlogs[client] = backlog = new Backlog();
            Interlocked.Increment(ref _backlogCount);
        }

        return backlog;
    }

    private void DispatchLocked()
    {
        while (_backlogs.Count > 0 && TryTakeFree())
        {
            var (client, backlog) = NextLocked();
            if (backlog.Take() is { } work)
            {
                Schedule(work);
            }
            else
            {
                Interlocked.Increment(ref _free);
            }

            if (backlog.Continuations.Count + backlog.NewRequests.Count == 0)
            {
                _backlogs.Remove(client);
                Interlocked.Decrement(ref _backlogCount);
            }
        }
    }

    /// <summary>
    /// Finds the client that is served next, and rejects the overdue requests of all clients on the way.
    /// </summary>
    private KeyValuePair<QueueClient, Backlog> NextLocked()
    {
        KeyValuePair<QueueClient, Backlog> next = default;
        foreach (var entry in _backlogs)
        {
            entry.Value.RejectOverdue(entry.Key);
            if (next.Key is null || entry.Key.ProcessorTime < next.Key.ProcessorTime)
            {
                next = entry;
            }
        }

        return next;
    }

#pragma warning disable RS0030 // The simulations have no ports, and so no fair queue.
    private static void Schedule(Action work) =>
        ThreadPool.UnsafeQueueUserWorkItem(static it => it(), work, preferLocal: false);
#pragma warning restore RS0030

    /// <summary>The waiting work of one client. Its open requests bound the number of continuations.</summary>
    private sealed class Backlog
    {
        private int _taken;

        public Queue<Action> Continuations { get; } = new();

        public Queue<(TaskCompletionSource<bool> Seated, long QueuedAt)> NewRequests { get; } = new();

        public void RejectOverdue(QueueClient client)
        {
            while (NewRequests.TryPeek(out var oldest) && client.IsOverdue(oldest.QueuedAt))
            {
                Schedule(Completion(NewRequests.Dequeue().Seated, hasSeat: false));
            }
        }

        public Action? Take()
        {
            var prefersNew = Continuations.Count == 0 || ++_taken % NewRequestPeriod == 0;
            if (prefersNew && NewRequests.TryDequeue(out var request))
            {
                return Completion(request.Seated, hasSeat: true);
            }

            return Continuations.TryDequeue(out var continuation) ? continuation : null;
        }

        private static Action Completion(TaskCompletionSource<bool> seated, bool hasSeat) =>
            () => seated.SetResult(hasSeat);
    }
}
