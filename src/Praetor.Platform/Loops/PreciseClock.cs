namespace Praetor.Platform.Loops;

/// <summary>
/// The system's clock with timers that wake the process once, and never early. Callbacks run on the thread pool.
/// Thread-safe.
/// </summary>
/// <remarks>
/// The server's loops set a timer every few seconds. .NET's timers use a clock with ticks of several milliseconds, so
/// they fire early and must be set again. They also wake the thread pool for changed timers and to sort their lists.
/// That caused more than half of an idle server's timer wake-ups. Unlike .NET's timers, these do not flow the execution
/// context.
/// </remarks>
public sealed class PreciseClock : TimeProvider
{
    // Monitor, because the thread waits on it. Guards the fields below and those of all timers.
    private readonly object _gate = new();
    private readonly SortedSet<PreciseTimer> _set = new(new ByDueTime());
    private TimeSpan _sleepsUntil;
    private long _lastSequence;

    private PreciseClock() => new Thread(Run) { Name = "timers", IsBackground = true }.UnsafeStart();

    /// <summary>One for the process; its thread ends with the process.</summary>
    public static PreciseClock Instance { get; } = new();

    private TimeSpan Now => GetElapsedTime(0);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new PreciseTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private void Run()
    {
        while (true)
        {
            ThreadPool.UnsafeQueueUserWorkItem(WaitForDue(), preferLocal: false);
        }
    }

    private PreciseTimer WaitForDue()
    {
        lock (_gate)
        {
            while (true)
            {
                var (first, now) = (_set.Min, Now);
                if (first is not null && first.DueAt <= now)
                {
                    SetLocked(first, first.Period > TimeSpan.Zero ? first.Period : Timeout.InfiniteTimeSpan);
                    return first;
                }

                _sleepsUntil = first?.DueAt ?? TimeSpan.MaxValue;
                Monitor.Wait(_gate, (int)Math.Min(Math.Ceiling((_sleepsUntil - now).TotalMilliseconds), int.MaxValue));
            }
        }
    }

    private void SetLocked(PreciseTimer timer, TimeSpan dueTime)
    {
        _set.Remove(timer);
        if (dueTime == Timeout.InfiniteTimeSpan)
        {
            return;
        }

        (timer.DueAt, timer.Sequence) = (Now + dueTime, ++_lastSequence);
        _set.Add(timer);
        if (timer.DueAt < _sleepsUntil)
        {
            Monitor.Pulse(_gate);
        }
    }

    private sealed class PreciseTimer(PreciseClock clock, TimerCallback callback, object? state)
        : ITimer,
            IThreadPoolWorkItem
    {
        private bool _isDisposed;
        private int _callbacksRunning;
        private TaskCompletionSource? _callbacksEnded;

        public TimeSpan DueAt { get; set; }

        /// <summary>Distinguishes timers that are due at the same time.</summary>
        public long Sequence { get; set; }

        public TimeSpan Period { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (clock._gate)
            {
                Period = period;
                clock.SetLocked(this, _isDisposed ? Timeout.InfiniteTimeSpan : dueTime);
                return !_isDisposed;
            }
        }

        public void Execute()
        {
            lock (clock._gate)
            {
                if (_isDisposed)
                {
                    return;
                }

                _callbacksRunning++;
            }

            callback(state);
            lock (clock._gate)
            {
                if (--_callbacksRunning == 0)
                {
                    _callbacksEnded?.SetResult();
                }
            }
        }

        public void Dispose()
        {
            lock (clock._gate)
            {
                _isDisposed = true;
                clock._set.Remove(this);
            }
        }

        /// <summary>
        /// Also waits for callbacks that are running, so that the caller can dispose of what they use.
        /// </summary>
        public ValueTask DisposeAsync()
        {
            Dispose();
            lock (clock._gate)
            {
                return _callbacksRunning == 0
                    ? ValueTask.CompletedTask
                    : new((_callbacksEnded ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task);
            }
        }
    }

    private sealed class ByDueTime : IComparer<PreciseTimer>
    {
        // The set has no null.
        public int Compare(PreciseTimer? x, PreciseTimer? y) =>
            (x!.DueAt, x.Sequence).CompareTo((y!.DueAt, y.Sequence));
    }
}
