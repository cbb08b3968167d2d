using Microsoft.Extensions.Logging;
using Praetor.Gossip.Serf;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Checks every 30 seconds how many messages wait to be broadcast, and warns once when there are too many: the pool
/// then has more to send than its packets can carry.
/// </summary>
internal sealed partial class QueueWatch(SerfCore core, string pool, ProtocolMetrics metrics, ILogger logger)
{
    /// <summary>Serf checks its queues at the same interval.</summary>
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Serf warns at a depth of 128. A whole rack that joins exceeds that depth, but the queue drains in seconds.
    /// </summary>
    private const int WarnAt = 1024;

    private TimeSpan _next = Every;
    private bool _hasWarned;
    private long _dropped;

    public void Check(TimeSpan now)
    {
        if (now < _next)
        {
            return;
        }

        _next = now + Every;
        metrics.QueuesChecked(
            core.Swim.Broadcasts.Count,
            core.Intents.Count,
            core.Events.Waiting,
            core.Queries.Waiting
        );
        var depth = core.Intents.Count + core.Events.Waiting + core.Queries.Waiting;
        if (depth >= WarnAt != _hasWarned)
        {
            _hasWarned = !_hasWarned;
            if (_hasWarned)
            {
                LogQueueLong(logger, pool, depth);
            }
        }

        var dropped = core.Intents.Dropped + core.Events.Dropped + core.Queries.Dropped;
        if (dropped > _dropped)
        {
            LogDropped(logger, pool, dropped - _dropped);
            _dropped = dropped;
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "serf: {Pool}: Queue depth: {Depth} messages are waiting to be broadcast. Fire fewer events, or change tags less often"
    )]
    private static partial void LogQueueLong(ILogger logger, string pool, int depth);

    [LoggerMessage(
        LogLevel.Warning,
        "serf: {Pool}: {Count} messages were dropped from full broadcast queues, "
            + "starting with the messages that had been sent most often"
    )]
    private static partial void LogDropped(ILogger logger, string pool, long count);
}
