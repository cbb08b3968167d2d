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
    // A client on a local network transfers the largest response in less time.
    private static readonly TimeSpan SlowAfter = TimeSpan.FromSeconds(2);

    private volatile Transfer? _transfer;
    private bool _isDisposed;

    public long BytesFree => bytesFree;

    /// <summary>A larger claim never fits, so its client must not be told to try again.</summary>
    public long BytesMax => budget.BytesMax;

    /// <summary>Gives the deadline for waits. A claim without a queue does not wait.</summary>
    internal FairQueue? Queue { get; init; }

    internal object Client => client ?? budget;

    public long Held { get; internal set; }

    /// <summary>Null unless the owner has been waiting for its client for long. Any thread may read it.</summary>
    internal Transfer? SlowTransfer =>
        _transfer is { } transfer && Queue?.Time.GetElapsedTime(transfer.BeganAt) > SlowAfter ? transfer : null;

    /// <summary>
    /// Holds this many bytes from now on. Returns false, and changes nothing, if the budget has no room.
    /// </summary>
    /// <param name="isNew">
    /// Whether the owner can release everything after a failure and call <see cref="ResizeAsync"/>. Such a claim leaves
    /// room for the work that cannot wait.
    /// </param>
    public bool TryResize(long bytes, bool isNew = false)
    {
        var counted = Counted(bytes);
        return counted == Held || budget.TryResize(this, counted, isNew);
    }

    /// <summary>
    /// Like <see cref="TryResize"/>, but a claim that holds nothing waits for room, for at most
    /// <see cref="FairQueue.Timeout"/>.
    /// </summary>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public ValueTask<bool> ResizeAsync(long bytes, CancellationToken cancellationToken) =>
        Queue is not null && Held == 0 && Counted(bytes) > 0 && bytes <= BytesMax
            ? WaitAsync(Queue, bytes, cancellationToken)
            : new(TryResize(bytes));

    /// <summary>
    /// Notes that the owner waits for its client to send or to read, until <see cref="EndTransfer"/>. Further calls
    /// before that do nothing.
    /// </summary>
    /// <param name="disconnect">Called from any thread if the client is slow and others need the memory.</param>
    public void BeginTransfer(Action disconnect) =>
        _transfer ??= Queue is null ? null : new Transfer(Queue.Time.GetTimestamp(), disconnect);

    public void EndTransfer() => _transfer = null;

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
            return await budget.WaitAsync(this, bytes, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            return false;
        }
    }

    internal sealed record Transfer(long BeganAt, Action Disconnect);
}
