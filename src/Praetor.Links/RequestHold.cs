using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Links;

/// <summary>
/// Decides how long a request is held that found no leader or no server, and how it is repeated. One for each request,
/// created before its first attempt.
/// </summary>
/// <param name="request">The request; null for one that is no query.</param>
/// <param name="time">For the durations.</param>
/// <param name="jitter">Varies the pauses.</param>
/// <param name="timeout">How long a request is held (<c>performance.rpc_hold_timeout</c>).</param>
public sealed class RequestHold(object? request, TimeProvider time, Jitter jitter, TimeSpan timeout)
{
    // Each pause is about a quarter of the time waited so far: an election delays a request by hardly more than it
    // takes.
    private static readonly Backoff Pauses = new(TimeSpan.FromMilliseconds(15), TimeSpan.FromMilliseconds(750))
    {
        Growth = 1.25,
    };

    // An attempt that takes longer was not just refused, also on a slow network.
    private static readonly TimeSpan RefusalMax = TimeSpan.FromSeconds(2);

    private static readonly GoDuration ShortestWait = GoDuration.FromMilliseconds(1);

    private readonly bool _isBlocking = request is QueryOptions { MinQueryIndex: > 0 };
    private readonly long _began = time.GetTimestamp();
    private long _attemptBegan = time.GetTimestamp();
    private long _heldSince;
    private int _failures;

    /// <summary>After an attempt failed: whether to try again, and after which pause.</summary>
    public bool TryHold(out TimeSpan pause)
    {
        // A blocking query waits for minutes before its leader is lost: it is held from then on. An attempt that a
        // server has held itself takes one timeout and is no such wait, or an agent without a leader would repeat the
        // query for ever.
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
    /// After an attempt failed: begins the hold anew if a blocking query has waited in that attempt. For a caller that
    /// knows that the attempt met a new fault, which its duration alone does not show: a server may have held it for
    /// the old one.
    /// </summary>
    public bool TryRestart()
    {
        if (!_isBlocking || time.GetElapsedTime(_attemptBegan) < RefusalMax)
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
        // The copy of a record has its type.
        return (TRequest)(object)(options with { MaxQueryTime = rest > ShortestWait ? rest : ShortestWait });
    }
}
