using Praetor.Foundation.Loops;

namespace Praetor.Agent.Local;

/// <summary>
/// Owns the services and checks that are registered with this agent. They are changed by pure functions, one at a time,
/// and read from an immutable view. May be called from any thread.
/// </summary>
public sealed class LocalState
{
    // Guards the fields below.
    private readonly Lock _gate = new();
    private volatile LocalView _view = LocalView.Empty;
    private List<TaskCompletionSource> _waiting = [];
    private int _pauses;

    /// <summary>Called after each change, on the thread that made it. A handler must not wait.</summary>
    internal event Action? Changed;

    /// <summary>The current services and checks.</summary>
    public LocalView View => _view;

    /// <summary>Whether catalog writes are paused, for example because a group of changes is incomplete.</summary>
    public bool IsPaused => Volatile.Read(ref _pauses) > 0;

    /// <summary>
    /// Replaces the view by the result of a function, which must not block. Other changes wait meanwhile.
    /// </summary>
    /// <returns>The new view.</returns>
    public LocalView Change(Func<LocalView, LocalView> change)
    {
        List<TaskCompletionSource> waiting;
        LocalView view;
        lock (_gate)
        {
            var before = _view;
            view = change(before);
            if (ReferenceEquals(view, before))
            {
                return view;
            }

            view = view with { Version = before.Version + 1 };
            _view = view;
            waiting = _waiting;
            _waiting = [];
        }

        foreach (var waiter in waiting)
        {
            waiter.TrySetResult();
        }

        Changed?.Invoke();
        return view;
    }

    /// <summary>Waits until the view's version changes or the timeout expires.</summary>
    /// <param name="seen">The known version.</param>
    /// <param name="max">How long to wait.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The view after the wait.</returns>
    public async ValueTask<LocalView> WaitForChangeAsync(
        long seen,
        TimeSpan max,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var waiter = Waiting.NewSignal();
        lock (_gate)
        {
            if (_view.Version != seen)
            {
                return _view;
            }

            _waiting.Add(waiter);
        }

        try
        {
            await Waiting.ForAsync(waiter, max, time, cancellationToken);
        }
        finally
        {
            lock (_gate)
            {
                // After a timeout the waiter is still in the list.
                _waiting.Remove(waiter);
            }
        }

        return _view;
    }

    /// <summary>
    /// Returns a handler for <see cref="Changed"/> that wakes a loop only if the proxies have changed. Waking a loop costs a
    /// thread switch, and most changes are check results.
    /// </summary>
    internal Action WakeForProxies(WakeSignal wake)
    {
        ChangeTrail? woken = null;
        return () =>
        {
            if (_view.ProxyChanges is var changes && Interlocked.Exchange(ref woken, changes) != changes)
            {
                wake.Raise();
            }
        };
    }

    /// <summary>Stops writes to the catalog until the result is disposed.</summary>
    public IDisposable Pause()
    {
        Interlocked.Increment(ref _pauses);
        return new PauseEnd(this);
    }

    private sealed class PauseEnd(LocalState owner) : IDisposable
    {
        public void Dispose()
        {
            Interlocked.Decrement(ref owner._pauses);
            // An equal view with another version wakes the loops that wait for a change.
            owner.Change(static view => view with { });
        }
    }
}
