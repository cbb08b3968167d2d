using Praetor.Foundation.Loops;
using Praetor.Model.Events;

namespace Praetor.Agent.Events;

/// <summary>
/// The newest events whose filters match this agent, oldest first. One loop adds events; any thread reads an immutable
/// list, and may wait for the next event.
/// </summary>
internal sealed class RecentEvents
{
    /// <summary>Consul's limit: a client misses events if more than 256 arrive between two of its requests.</summary>
    public const int Max = 256;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private volatile UserEvent[] _newest = [];
    private List<TaskCompletionSource> _waiting = [];
    private bool _isEnded;

    public IReadOnlyList<UserEvent> Newest => _newest;

    /// <summary>Adds an event, unless it is there already: gossip may deliver one twice after a restart.</summary>
    public bool TryAdd(UserEvent it)
    {
        var known = _newest;
        if (Array.Exists(known, other => other.ID == it.ID))
        {
            return false;
        }

        UserEvent[] newest = [.. known.AsSpan(known.Length == Max ? 1 : 0), it];
        List<TaskCompletionSource> waiting;
        lock (_gate)
        {
            _newest = newest;
            waiting = _waiting;
            _waiting = [];
        }

        Wake(waiting);
        return true;
    }

    /// <summary>Completes all current and future waits, because the agent is about to stop.</summary>
    public void EndWaits()
    {
        List<TaskCompletionSource> waiting;
        lock (_gate)
        {
            _isEnded = true;
            waiting = _waiting;
            _waiting = [];
        }

        Wake(waiting);
    }

    /// <summary>Waits until the list changes or the timeout expires.</summary>
    /// <param name="seen">The known list.</param>
    /// <param name="max">How long to wait.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>False if the agent is stopping, so the caller must not wait again.</returns>
    public async ValueTask<bool> WaitForChangeAsync(
        IReadOnlyList<UserEvent> seen,
        TimeSpan max,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var waiter = Waiting.NewSignal();
        lock (_gate)
        {
            if (_isEnded || !ReferenceEquals(_newest, seen))
            {
                return !_isEnded;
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

        return true;
    }

    private static void Wake(List<TaskCompletionSource> waiting)
    {
        foreach (var waiter in waiting)
        {
            waiter.TrySetResult();
        }
    }
}
