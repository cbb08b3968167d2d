namespace Praetor.Foundation.Limits;

/// <summary>
/// What one HTTP connection holds of the <see cref="ConnectionBudget"/>. Its owner disposes it exactly once.
/// Thread-safe.
/// </summary>
public sealed class ConnectionCharge : IDisposable
{
    private readonly ConnectionBudget _budget;

    // Guards the writes of Bytes and IsClosed.
    private readonly Lock _gate = new();

    internal ConnectionCharge(ConnectionBudget budget, Action close)
    {
        _budget = budget;
        Close = close;
        Place = new(this);
    }

    public long Bytes { get; private set; }

    /// <summary>Whether the budget has closed the connection, or the connection has ended.</summary>
    public bool IsClosed { get; private set; }

    internal Action Close { get; }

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
    /// Slows down a costly connection while the budget is short. A connection with only a few ordinary requests, such as
    /// session renewals, never waits.
    /// </summary>
    internal ValueTask WaitForRoomAsync() =>
        IsClosed || Bytes < ConnectionBudget.CostStep ? default : _budget.WaitToReadAsync();

    public void Dispose() => _budget.Remove(this);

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
