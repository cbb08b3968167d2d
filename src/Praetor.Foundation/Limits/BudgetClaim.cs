using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Limits;

/// <summary>
/// The part of a <see cref="ByteBudget"/> that one buffer or request holds until it is disposed. Not thread-safe.
/// </summary>
/// <param name="client">
/// Who holds the bytes, compared by value. All claims without a client count as one client.
/// </param>
/// <param name="bytesFree">
/// Up to this size a claim takes nothing, so ordinary requests take no lock and never wait.
/// </param>
public sealed class BudgetClaim(ByteBudget budget, object? client, long bytesFree) : IDisposable
{
    private bool _isDisposed;

    public long BytesFree => bytesFree;

    /// <summary>A larger claim never fits, so its client must not be told to try again.</summary>
    public long BytesMax => budget.BytesMax;

    /// <summary>Gives the deadline for waits. A claim without a queue does not wait.</summary>
    internal FairQueue? Queue { get; init; }

    internal object Client => client ?? budget;

    internal long Held { get; set; }

    /// <summary>
    /// Holds this many bytes from now on. Returns false, and changes nothing, if the budget has no room.
    /// </summary>
    public bool TryResize(long bytes)
    {
        var counted = Counted(bytes);
        return counted == Held || budget.TryResize(this, counted);
    }

    /// <summary>
    /// Like <see cref="TryResize"/>, but waits for room, for at most <see cref="FairQueue.Timeout"/>.
    /// </summary>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public ValueTask<bool> ResizeAsync(long bytes, CancellationToken cancellationToken) =>
        Queue is not null && Counted(bytes) > Held && bytes <= BytesMax
            ? WaitAsync(Queue, bytes, cancellationToken)
            : new(TryResize(bytes));

    public void Dispose()
    {
        _isDisposed = true;
        TryResize(0);
    }

    private long Counted(long bytes) => _isDisposed || bytes <= bytesFree ? 0 : bytes;

    private async ValueTask<bool> WaitAsync(FairQueue queue, long bytes, CancellationToken cancellationToken)
    {
        using var deadline = new ResettableTimeout(queue.Timeout, queue.Time, cancellationToken);
        try
        {
            return await budget.GrowAsync(this, bytes, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            return false;
        }
    }
}
