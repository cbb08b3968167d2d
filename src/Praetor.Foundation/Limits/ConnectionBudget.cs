using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Limits;

/// <summary>
/// Bounds the memory that HTTP connections hold outside of admitted requests, by closing the costliest connections.
/// Thread-safe.
/// </summary>
/// <remarks>
/// A connection cannot be asked to retry, because it has no token yet and its bytes have already arrived.
/// Rejecting the connection that asks last would let an attacker who came first lock out all other clients.
/// </remarks>
/// <param name="getLimit">Returns the bytes that all connections may hold now. It must take no lock.</param>
public sealed class ConnectionBudget(Func<long> getLimit, TimeProvider time)
{
    /// <summary>
    /// Costs are compared in steps of this size. Otherwise a connection in the middle of an ordinary request would be
    /// closed before a flood of idle connections.
    /// </summary>
    internal const int CostStep = 256 * 1024;

    // Each round frees this part of the limit too, so that a flood does not sort all connections for each of its own.
    private const int HeadroomDivisor = 16;

    // The buffers for promised bytes can be twice as large as those bytes.
    private const int PromisedDivisor = 8;

    // A promise needs this multiple of its size to be free, so that large promises leave room for small promises.
    private const int PromiseRoomFactor = 4;

    // A closed connection normally ends within milliseconds. A handler that hangs must not stop other connections.
    private static readonly TimeSpan ClosingWaitMax = TimeSpan.FromSeconds(1);

    private readonly AsyncSlots _reader = new(1);
    private long _held;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly LinkedList<ConnectionCharge> _open = [];
    private long _closing;
    private long _promised;
    private TaskCompletionSource? _closed;

    /// <summary>The bytes that all connections hold, without the connections that this budget has closed.</summary>
    public long Held => Volatile.Read(ref _held);

    /// <summary>The bytes that all connections may hold now.</summary>
    public long Limit => getLimit();

    /// <summary>
    /// Lets the owner free memory in a milder way, before the budget closes connections. The function returns true if
    /// enough memory is about to be freed. It is called on any thread, and possibly under Kestrel's locks.
    /// </summary>
    public Func<bool>? TryRelieve { get; init; }

    /// <summary>How many connections have been opened. It serves as the clock for the age of a charge.</summary>
    internal long OpenedCount { get; private set; }

    /// <summary>False while the budget is exceeded because closed connections have not freed their memory.</summary>
    internal bool HasRoom =>
        Volatile.Read(ref _closing) is var closing && (closing == 0 || Held + closing <= getLimit());

    /// <summary>Registers a connection. The caller disposes the result when the connection's memory is free.</summary>
    /// <param name="close">
    /// Called at most once, on any thread and possibly under Kestrel's locks. It must only queue the abort.
    /// </param>
    public ConnectionCharge Open(Action close)
    {
        var charge = new ConnectionCharge(this, close);
        lock (_gate)
        {
            OpenedCount++;
            _open.AddLast(charge.Place);
        }

        return charge;
    }

    /// <summary>
    /// Closes connections if they hold more than the limit. Among connections of similar cost, the connection that has
    /// been quiet for longest is closed first.
    /// </summary>
    internal void Enforce()
    {
        var limit = getLimit();
        if (Held <= limit || TryRelieve?.Invoke() == true)
        {
            return;
        }

        foreach (var charge in TakeCostliest(limit))
        {
            MemoryPressure.CloseOne(charge.Close, RejectionReason.RequestMemory);
        }
    }

    private List<ConnectionCharge> TakeCostliest(long limit)
    {
        List<ConnectionCharge> taken = [];
        lock (_gate)
        {
            if (Held <= limit)
            {
                return taken;
            }

            // Decide from one copy of the costs. A connection that grows meanwhile enforces the limit itself, and its
            // new bytes must not count against the cheaper connections.
            var costs = _open.Select(static it => (Charge: it, it.Bytes)).Where(static it => it.Bytes > 0).ToList();
            var excess = costs.Sum(static it => it.Bytes) - (limit - (limit / HeadroomDivisor));
            var ranked = costs.OrderBy(static it => (-it.Bytes / CostStep, it.Charge.GrewAt));
            foreach (var (charge, cost) in ranked.TakeWhile(_ => excess > 0))
            {
                excess -= cost;
                _open.Remove(charge.Place);
                var bytes = charge.Freeze();
                Count(-bytes);
                _closing += bytes;
                taken.Add(charge);
            }
        }

        return taken;
    }

    internal bool TryPromise(int bytes)
    {
        lock (_gate)
        {
            var fits = _promised + ((long)PromiseRoomFactor * bytes) <= getLimit() / PromisedDivisor;
            _promised += fits ? bytes : 0;
            return fits;
        }
    }

    internal void EndPromise(int bytes)
    {
        lock (_gate)
        {
            _promised -= bytes;
        }
    }

    internal void Count(long bytes) => Interlocked.Add(ref _held, bytes);

    /// <summary>Waits until the budget has room.</summary>
    /// <param name="isThrottled">
    /// While more than half of the budget is in use, only one such connection reads in each round of the thread pool.
    /// Their new streams would otherwise fill the pool's queue, and each step of a session renewal would wait there.
    /// </param>
    internal async ValueTask WaitToReadAsync(bool isThrottled, CancellationToken closed)
    {
        if (isThrottled && Held > getLimit() / 2)
        {
            await _reader.AcquireAsync(closed);
            await Task.Yield();
            _reader.Release();
        }

        if (!HasRoom)
        {
            await WaitForClosedAsync(closed);
        }
    }

    private async ValueTask WaitForClosedAsync(CancellationToken cancellationToken)
    {
        Task closed;
        lock (_gate)
        {
            if (HasRoom)
            {
                return;
            }

            closed = (_closed ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
        }

        await closed
            .WaitAsync(ClosingWaitMax, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    internal void Remove(ConnectionCharge charge)
    {
        lock (_gate)
        {
            if (charge.Place.List is not null)
            {
                _open.Remove(charge.Place);
                Count(-charge.Freeze());
                return;
            }

            _closing -= charge.Freeze();
            if (HasRoom)
            {
                _closed?.SetResult();
                _closed = null;
            }
        }
    }
}
