namespace Praetor.Foundation.Loops;

/// <summary>
/// Wakes one loop before its deadline. Raised several times before the loop runs, it wakes the loop once: the loop
/// compares states and does not count signals.
/// </summary>
public sealed class WakeSignal(TimeProvider time)
{
    // Guards the fields below.
    private readonly Lock _gate = new();
    private bool _isRaised;
    private TaskCompletionSource? _waiter;

    /// <summary>Wakes the loop. Thread-safe.</summary>
    public void Raise()
    {
        TaskCompletionSource? waiter;
        lock (_gate)
        {
            _isRaised = true;
            waiter = _waiter;
        }

        waiter?.TrySetResult();
    }

    /// <summary>Waits for the signal or the timeout. Only one loop may call it.</summary>
    public async ValueTask WaitAsync(TimeSpan max, CancellationToken stopping)
    {
        var waiter = Waiting.NewSignal();
        lock (_gate)
        {
            _waiter = waiter;
            if (_isRaised)
            {
                waiter.SetResult();
            }
        }

        await Waiting.ForAsync(waiter, max, time, stopping);
        lock (_gate)
        {
            _waiter = null;
            _isRaised = false;
        }
    }
}
