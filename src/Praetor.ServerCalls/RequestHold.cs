using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls;

/// <summary>
/// Decides how long to hold and when to retry a request that found no leader or no server. Create one instance for each
/// request, before its first attempt.
/// </summary>
/// <param name="request">The request. It may be null if it is not a query.</param>
/// <param name="time">The clock.</param>
/// <param name="jitter">Varies the pauses.</param>
/// <param name="timeout">How long a request is held (<c>performance.rpc_hold_timeout</c>).</param>
public sealed class RequestHold(object? request, TimeProvider time, Jitter jitter, TimeSpan timeout)
{
    // Each pause is about a quarter of the time waited so far. A request is therefore delayed only slightly longer than
    // an election lasts.
    private static readonly Backoff Pauses = new(TimeSpan.FromMilliseconds(15), TimeSpan.FromMilliseconds(750))
    {
        Growth = 1.25,
    };

    // An immediate rejection takes less than this, even on a slow network.
    private static readonly TimeSpan RejectionMax = TimeSpan.FromSeconds(2);

    private static readonly GoDuration ShortestWait = GoDuration.FromMilliseconds(1);

    private readonly bool _isBlocking = request is QueryOptions { MinQueryIndex: > 0 };
    private readonly long _began = time.GetTimestamp();
    private long _attemptBegan = time.GetTimestamp();
    private long _heldSince;
    private int _failures;

    /// <summary>Returns whether to retry a failed attempt, and how long to pause first.</summary>
    public bool TryHold(out TimeSpan pause)
    {
        // A blocking query may have waited for minutes before the leader was lost, so its hold starts at the failure.
        // An attempt that a server has held lasts one timeout, and must not restart the hold. Otherwise an agent
        // without a leader would retry forever.
        var hasWaited = _isBlocking && time.GetElapsedTime(_attemptBegan) > 2 * timeout;
        if (_failures == 0 || hasWaited)
        {
            _heldSince = _isBlocking ? time.GetTimestamp() : _began;
            _failures = 0;
        }

        pause = Pauses.After(++_failures, jitter);
        return time.GetElapsedTime(_heldSince) < timeout;
    }

    /// <summary>
    /// Restarts the hold if a blocking query has waited during the failed attempt. Call it only if the failure has a
    /// new cause. The duration alone does not show that, because a server may have held the query for the old cause.
    /// </summary>
    public bool TryRestart()
    {
        if (!_isBlocking || time.GetElapsedTime(_attemptBegan) < RejectionMax)
        {
            return false;
        }

        _failures = 0;
        return true;
    }

    /// <summary>The request for the next attempt: a blocking query waits only for the rest of its time.</summary>
    public TRequest Again<TRequest>(TRequest repeated)
    {
        _attemptBegan = time.GetTimestamp();
        if (repeated is not QueryOptions { MinQueryIndex: > 0, MaxQueryTime: { Nanoseconds: > 0 } wait } options)
        {
            return repeated;
        }

        var rest = GoDuration.From(wait.ToTimeSpan() - time.GetElapsedTime(_began));
        // The cast is safe, because a `with` expression keeps the record's runtime type.
        return (TRequest)(object)(options with { MaxQueryTime = rest > ShortestWait ? rest : ShortestWait });
    }
}
