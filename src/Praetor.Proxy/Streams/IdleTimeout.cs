namespace Praetor.Proxy.Streams;

/// <summary>
/// Cancels a request or a connection on which no bytes have moved for too long. Reporting progress only stores the
/// time, so it is cheap enough for every read. Any thread may call it, also after it has been disposed of.
/// </summary>
internal sealed class IdleTimeout : IDisposable
{
    // Never disposed: it has no timer and no wait handle, and the timer's callback may still be running.
#pragma warning disable CA2213
    private readonly CancellationTokenSource _ended = new();
#pragma warning restore CA2213
    private readonly CancellationTokenRegistration _link;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time;
    private readonly ITimer? _timer;
    private long _movedAt;
    private volatile bool _isOver;

    /// <param name="timeout">Infinite for no timeout.</param>
    /// <param name="stopping">Cancels <see cref="Token"/> too.</param>
    public IdleTimeout(TimeSpan timeout, TimeProvider time, CancellationToken stopping)
    {
        (_timeout, _time, _movedAt) = (timeout, time, time.GetTimestamp());
        _link = stopping.UnsafeRegister(static self => (self as IdleTimeout)?.Cancel(), this);
        if (timeout != Timeout.InfiniteTimeSpan)
        {
            _timer = time.CreateTimer(static self => (self as IdleTimeout)?.Check(), this, timeout, timeout);
        }
    }

    public CancellationToken Token => _ended.Token;

    /// <summary>Whether the timeout has expired.</summary>
    public bool IsOver => _isOver;

    /// <summary>Reports that bytes have moved.</summary>
    public void Restart() => Volatile.Write(ref _movedAt, _time.GetTimestamp());

    /// <summary>Cancels <see cref="Token"/> now.</summary>
    public void Cancel() => _ended.Cancel();

    public void Dispose()
    {
        _timer?.Dispose();
        _link.Unregister();
    }

    private void Check()
    {
        var left = _timeout - _time.GetElapsedTime(Volatile.Read(ref _movedAt));
        if (left > TimeSpan.Zero)
        {
            _timer?.Change(left, _timeout);
            return;
        }

        _isOver = true;
        Cancel();
    }
}
