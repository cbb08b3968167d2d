namespace Praetor.Xds.Delta;

/// <summary>
/// Cancels a send that takes too long, or whose token holds too much memory. A stream checks nothing else while it sends, and holds the resources
/// of that moment. For the stream's loop alone.
/// </summary>
internal sealed class SendDeadline(TimeProvider time) : IDisposable
{
    private readonly CancellationTokenSource _over = new(Timeout.InfiniteTimeSpan, time);

    /// <summary>For all sends of the stream, so that one which completes at once sets no timer.</summary>
    public CancellationToken Token => _over.Token;

    /// <summary>Awaits work that was begun with <see cref="Token"/>, and cancels it after the time or with one of the ends.</summary>
    public async Task WatchAsync(Task work, TimeSpan timeMax, CancellationToken[] ends)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(ends);
        await using var ending = ended.Token.Register(_over.Cancel);
        _over.CancelAfter(timeMax);
        await work;
        _over.CancelAfter(Timeout.InfiniteTimeSpan);
    }

    public void Dispose() => _over.Dispose();
}
