namespace Praetor.Xds.Delta;

/// <summary>
/// Cancels a send that takes too long, because a blocked stream performs no other checks and keeps old resources in
/// memory. Only the stream's loop may use this class.
/// </summary>
internal sealed class SendDeadline(TimeProvider time) : IDisposable
{
    private readonly CancellationTokenSource _over = new(Timeout.InfiniteTimeSpan, time);

    /// <summary>
    /// All sends of the stream share this token, so a send that completes immediately needs no timer.
    /// </summary>
    public CancellationToken Token => _over.Token;

    /// <summary>Awaits work that uses <see cref="Token"/>, and cancels it after the timeout.</summary>
    public async Task WatchAsync(Task work, TimeSpan timeMax)
    {
        _over.CancelAfter(timeMax);
        await work;
        _over.CancelAfter(Timeout.InfiniteTimeSpan);
    }

    public void Dispose() => _over.Dispose();
}
