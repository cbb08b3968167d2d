using System.Collections.Concurrent;
using Praetor.Model.Proxies;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// Decides whether clients cancel their requests because the destination hangs. A single request does not show that,
/// because the clients of a healthy service also cancel requests. This class is thread-safe.
/// </summary>
/// <remarks>
/// Each pair of services has a score. A cancelled request adds one point, and a response removes two points. The score
/// therefore grows only while more than two thirds of the requests are cancelled. Concurrent calls may lose a point.
/// </remarks>
internal sealed class HangDetector(TimeProvider time)
{
    private const int HangingScore = 5;

    // Three responses end the verdict, however long the outage was.
    private const int ScoreMax = 10;

    // A client that shuts down cancels all of its requests at the same moment.
    private static readonly TimeSpan HangTimeMin = TimeSpan.FromSeconds(5);

    // Routes time out after 15 seconds by default. A request can wait this long only if an operator has allowed that.
    private static readonly TimeSpan LongPollMin = TimeSpan.FromSeconds(20);

    // Only the pairs with a positive score have an entry. Pairs beyond the limit of a report are not evaluated.
    private readonly ConcurrentDictionary<CallSeries, (int Score, long Since)> _suspects = [];

    /// <summary>Records a call, and returns true if it is a cancelled request that counts as failed.</summary>
    public bool Observe(CallSeries series, TimeSpan duration)
    {
        var pair = series with { Outcome = "" };
        var isSuspect = _suspects.TryGetValue(pair, out var suspect);
        if (isSuspect && series.Outcome == CallCount.Passed)
        {
            if (suspect.Score > 2)
            {
                _suspects[pair] = (suspect.Score - 2, suspect.Since);
            }
            else
            {
                _suspects.TryRemove(pair, out _);
            }
        }

        if (
            series.Outcome != CallCount.Cancelled
            || duration >= LongPollMin
            || (!isSuspect && _suspects.Count >= ProxyTraffic.CountsMax)
        )
        {
            return false;
        }

        var score = Math.Min(suspect.Score + 1, ScoreMax);
        var since = isSuspect ? suspect.Since : time.GetTimestamp();
        _suspects[pair] = (score, since);
        return score >= HangingScore && time.GetElapsedTime(since) >= HangTimeMin;
    }
}
