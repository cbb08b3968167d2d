namespace Praetor.Foundation.Limits;

/// <summary>
/// What one HTTP connection holds of the <see cref="ConnectionBudget"/>. Its owner disposes it exactly once.
/// Thread-safe.
/// </summary>
public sealed class ConnectionCharge : IDisposable
{
    private readonly ConnectionBudget _budget;
    private readonly Action _close;

    // Never disposed. It has no timer or wait handle, and may be cancelled after the connection has ended.
#pragma warning disable CA2213
    private readonly CancellationTokenSource _closed = new();
#pragma warning restore CA2213

    // Guards the writes of Bytes and IsClosed.
    private readonly Lock _gate = new();

    internal ConnectionCharge(ConnectionBudget budget, Action close)
    {
        _budget = budget;
        _close = close;
        Place = new(this);
    }

    public long Bytes { get; private set; }

    /// <summary>Whether the budget has closed the connection, or the connection has ended.</summary>
    public bool IsClosed { get; private set; }

    internal LinkedListNode<ConnectionCharge> Place { get; }

    /// <summary>The <see cref="ConnectionBudget.OpenedCount"/> when this charge last grew.</summary>
    internal long GrewAt { get; private set; }

    /// <summary>
    /// Adds bytes, or returns them if the number is negative. Growth may close any connection, including this one.
    /// </summary>
    public void Add(long bytes)
    {
        lock (_gate)
        {
            if (IsClosed)
            {
                return;
            }

            Bytes += bytes;
            _budget.Count(bytes);
        }

        if (bytes > 0)
        {
            GrewAt = _budget.OpenedCount;
            _budget.Enforce();
        }
    }

    /// <summary>
    /// Asks whether a peer may be allowed to send more bytes than usual, for example with a larger flow-control window.
    /// The promises of all connections stay below an eighth of the budget. After a result of true, the caller must call
    /// <see cref="EndPromise"/>, even if the connection has closed.
    /// </summary>
    public bool TryPromise(int bytes) => _budget.TryPromise(bytes);

    /// <summary>Returns bytes that <see cref="TryPromise"/> has granted.</summary>
    public void EndPromise(int bytes) => _budget.EndPromise(bytes);

    /// <summary>
    /// Waits before the connection takes in more bytes, while the budget has no room. A connection that holds nothing
    /// never waits.
    /// </summary>
    /// <param name="hasNewRequests">
    /// Whether the bytes add streams or headers. A costly connection then also waits while the budget is half full.
    /// </param>
    /// <exception cref="ConnectionClosedException">The budget has closed the connection.</exception>
    public ValueTask WaitForRoomAsync(bool hasNewRequests)
    {
        var isThrottled = hasNewRequests && Bytes >= ConnectionBudget.CostStep;
        return IsClosed || isThrottled || (Bytes > 0 && !_budget.HasRoom) ? WaitAsync(isThrottled) : default;
    }

    private async ValueTask WaitAsync(bool isThrottled)
    {
        try
        {
            if (!IsClosed)
            {
                await _budget.WaitToReadAsync(isThrottled, _closed.Token);
            }
        }
        catch (OperationCanceledException)
        {
            // A closed connection must not wait, because only its end frees its memory.
        }

        if (IsClosed)
        {
            // The thread that has closed this connection may hold the locks of another connection.
            await Task.Yield();
            throw new ConnectionClosedException();
        }
    }

    public void Dispose() => _budget.Remove(this);

    internal void Close()
    {
        _close();
        _closed.Cancel();
    }

    /// <summary>Ignores all later changes, and returns the bytes.</summary>
    internal long Freeze()
    {
        lock (_gate)
        {
            IsClosed = true;
            return Bytes;
        }
    }
}
