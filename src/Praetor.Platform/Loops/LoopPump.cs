using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation;
using Praetor.Foundation.Loops;

namespace Praetor.Platform.Loops;

/// <summary>
/// A SynchronizationContext that runs continuations on one thread, and a timer's callback between them.
/// </summary>
[SuppressMessage(
    "Design",
    "CA1001",
    Justification = "Other threads may set the event after the loop has ended; its finalizer frees it."
)]
internal sealed class LoopPump : SynchronizationContext
{
    // Set outside the lock. After Monitor.Pulse the woken thread often preempts the caller, and then waits for the lock
    // that it holds.
    private readonly AutoResetEvent _hasWork = new(initialState: false);

    // Only the loop's thread uses these fields.
    private List<(SendOrPostCallback Callback, object? State)> _running = [];
    private PumpTimer? _timer;

    // Guards _posted and _stopped.
    private readonly Lock _gate = new();
    private List<(SendOrPostCallback Callback, object? State)> _posted = [];
    private bool _stopped;

    public override void Post(SendOrPostCallback d, object? state)
    {
        lock (_gate)
        {
            if (_stopped)
            {
                // The loop has ended: later continuations are dropped.
                return;
            }

            _posted.Add((d, state));
        }

        _hasWork.Set();
    }

    public override SynchronizationContext CreateCopy() => this;

    /// <inheritdoc cref="ILoopThreads.CreateTimer"/>
    public ILoopTimer CreateTimer(Action callback)
    {
        Invariant.Check(_timer is null, "A loop has one timer.");
        return _timer = new PumpTimer(callback);
    }

    /// <summary>Lets <see cref="RunUntilStopped"/> return. Thread-safe.</summary>
    public void Stop()
    {
        lock (_gate)
        {
            _stopped = true;
        }

        _hasWork.Set();
    }

    /// <summary>Runs what is posted, in order, until the loop has ended.</summary>
    public void RunUntilStopped()
    {
        while (Wait())
        {
            foreach (var (callback, state) in _running)
            {
                callback(state);
            }

            _running.Clear();
            _timer?.FireIfDue();
        }
    }

    /// <returns>False when the loop has ended.</returns>
    private bool Wait()
    {
        _hasWork.WaitOne(_timer?.MillisecondsLeft ?? Timeout.Infinite);
        lock (_gate)
        {
            (_posted, _running) = (_running, _posted);
            return !_stopped;
        }
    }

    private sealed class PumpTimer(Action callback) : ILoopTimer
    {
        private long _setAt;
        private TimeSpan? _delay;

        /// <summary>
        /// Null if it is not set. Rounded up: a thread that wakes too early finds nothing to do, and wakes again.
        /// </summary>
        public int? MillisecondsLeft =>
            _delay - Stopwatch.GetElapsedTime(_setAt) is { } left
                ? (int)Math.Clamp(Math.Ceiling(left.TotalMilliseconds), 0, int.MaxValue)
                : null;

        public void FireIn(TimeSpan delay) => (_setAt, _delay) = (Stopwatch.GetTimestamp(), delay);

        public void FireIfDue()
        {
            if (MillisecondsLeft == 0)
            {
                _delay = null;
                callback();
            }
        }

        public void Dispose() => _delay = null;
    }
}
