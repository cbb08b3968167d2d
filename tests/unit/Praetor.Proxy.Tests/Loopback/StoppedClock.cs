namespace Praetor.Proxy.Tests.Loopback;

/// <summary>A clock on which no timeout expires, so that a slow host cannot change the result of a test.</summary>
/// <remarks>
/// Unlike <c>TimerClock</c>, this clock fires a timer that is set to zero without a call from the test. The proxy uses
/// such a timer to cancel a request that a new intention denies.
/// </remarks>
internal sealed class StoppedClock : TimeProvider
{
    private long _ticks;

    public static DateTimeOffset Start { get; } = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The only timeout that expires. A test configures it for a call that never completes.</summary>
    public static TimeSpan ExpiringTimeout { get; } = TimeSpan.FromMilliseconds(7);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Interlocked.Read(ref _ticks);

    public override DateTimeOffset GetUtcNow() => Start.AddTicks(GetTimestamp());

    /// <summary>Changes the time that the proxy reads. It fires no timer.</summary>
    public void Advance(TimeSpan by) => Interlocked.Add(ref _ticks, by.Ticks);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        new ImmediateTimer(System.CreateTimer(callback, state, NowOrNever(dueTime), Timeout.InfiniteTimeSpan));

    private static TimeSpan NowOrNever(TimeSpan dueTime) =>
        dueTime == TimeSpan.Zero || dueTime == ExpiringTimeout ? dueTime : Timeout.InfiniteTimeSpan;

    private sealed class ImmediateTimer(ITimer timer) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) =>
            timer.Change(NowOrNever(dueTime), Timeout.InfiniteTimeSpan);

        public void Dispose() => timer.Dispose();

        public ValueTask DisposeAsync() => timer.DisposeAsync();
    }
}
