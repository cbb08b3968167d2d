using Praetor.Foundation;
using Praetor.Foundation.Loops;

namespace Praetor.Server.Sessions;

/// <summary>
/// Tracks when each session with a TTL expires. Pure: its owner <see cref="SessionExpiry"/> passes in the time.
/// </summary>
/// <remarks>
/// A session expires after twice its time to live, as in Consul, so that a renewal that the network delays still
/// counts. A session that could not be destroyed is due again later, for as long as it exists.
/// </remarks>
internal sealed class SessionTimers
{
    private const int TtlMultiplier = 2;

    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(320));

    // May hold entries of timers that were reset since; those are skipped when they are due.
    private readonly PriorityQueue<string, TimeSpan> _due = new();

    private Dictionary<string, Timer> _timers = new(StringComparer.Ordinal);

    /// <summary>How many sessions have a timer.</summary>
    public int Count => _timers.Count;

    /// <summary>When the next timer is due; null when there is none.</summary>
    public TimeSpan? NextDue => _due.TryPeek(out _, out var due) ? due : null;

    /// <summary>Starts or restarts a session's timer.</summary>
    public void Reset(string id, TimeSpan ttl, TimeSpan now) => Schedule(id, Start(ttl, now));

    /// <summary>
    /// Makes the timers match the sessions that exist: starts the missing ones, removes those of sessions that are
    /// gone, and leaves all others as they are.
    /// </summary>
    /// <param name="sessions">Every session that has a time to live.</param>
    /// <param name="now">The time.</param>
    public void Match(IEnumerable<(string Id, TimeSpan Ttl)> sessions, TimeSpan now)
    {
        var matched = new Dictionary<string, Timer>(_timers.Count, StringComparer.Ordinal);
        foreach (var (id, ttl) in sessions)
        {
            if (!_timers.TryGetValue(id, out var timer))
            {
                timer = Start(ttl, now);
                _due.Enqueue(id, timer.Due);
            }

            matched.Add(id, timer);
        }

        _timers = matched;
        CompactIfLong();
    }

    /// <summary>Removes all timers: this server no longer leads.</summary>
    public void Clear()
    {
        _timers.Clear();
        _due.Clear();
    }

    /// <summary>
    /// Returns up to <c>countMax</c> expired sessions, earliest first. Each returned session gets a retry timer, which
    /// lasts until <see cref="Match"/> finds that the session is gone.
    /// </summary>
    public List<string> TakeExpired(TimeSpan now, int countMax)
    {
        var expired = new List<string>();
        while (expired.Count < countMax && _due.TryPeek(out var id, out var due) && due <= now)
        {
            _due.Dequeue();
            if (_timers.TryGetValue(id, out var timer) && timer.Due == due)
            {
                expired.Add(id);
                var attempts = timer.Attempts + 1;
                Schedule(id, new Timer(now + Retries.After(attempts), attempts));
            }
        }

        return expired;
    }

    private static Timer Start(TimeSpan ttl, TimeSpan now)
    {
        Invariant.Check(ttl > TimeSpan.Zero, "Only a session with a time to live has a timer.");
        return new Timer(now + (TtlMultiplier * ttl), Attempts: 0);
    }

    private void Schedule(string id, Timer timer)
    {
        _timers[id] = timer;
        _due.Enqueue(id, timer.Due);
        CompactIfLong();
    }

    /// <summary>
    /// Removes the entries of timers that were reset, so that the queue is never much longer than there are sessions.
    /// </summary>
    private void CompactIfLong()
    {
        if (_due.Count <= (2 * _timers.Count) + 64)
        {
            return;
        }

        _due.Clear();
        foreach (var (id, timer) in _timers)
        {
            _due.Enqueue(id, timer.Due);
        }
    }

    /// <param name="Due">When the session expires, or is to be destroyed again.</param>
    /// <param name="Attempts">How often the leader has tried to destroy it.</param>
    private readonly record struct Timer(TimeSpan Due, int Attempts);
}
