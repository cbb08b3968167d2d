using Microsoft.Extensions.Logging;

namespace Praetor.Foundation.Logging;

/// <summary>The clients that read the agent's log while it runs. Each has a level of its own. Thread-safe.</summary>
public sealed class LogSubscribers
{
    // Guards changes of _all.
    private readonly Lock _gate = new();
    private volatile LogSubscription[] _all = [];
    private bool _isClosed;

    /// <summary>The lowest level of any subscriber, or <c>None</c> if there are no subscribers.</summary>
    public LogLevel LevelMin { get; private set; } = LogLevel.None;

    /// <summary>Adds a subscriber. After <c>Close</c>, the returned subscription is already complete.</summary>
    public LogSubscription Add(LogLevel levelMin, bool asJson)
    {
        var subscription = new LogSubscription(levelMin, asJson, Remove);
        lock (_gate)
        {
            if (_isClosed)
            {
                subscription.Complete();
                return subscription;
            }

            Set([.. _all, subscription]);
        }

        return subscription;
    }

    /// <summary>Sends a log entry to the subscribers whose level includes it.</summary>
    /// <param name="level">The entry's level.</param>
    /// <param name="format">Formats the entry: as JSON if the argument is true, and otherwise as text.</param>
    public void Offer(LogLevel level, Func<bool, string> format)
    {
        foreach (var subscription in _all)
        {
            if (level < subscription.LevelMin)
            {
                continue;
            }

            subscription.Offer(format(subscription.AsJson));
        }
    }

    /// <summary>Completes all subscriptions when the agent stops.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _isClosed = true;
            foreach (var subscription in _all)
            {
                subscription.Complete();
            }

            Set([]);
        }
    }

    private void Remove(LogSubscription subscription)
    {
        lock (_gate)
        {
            Set([.. _all.Where(it => it != subscription)]);
        }
    }

    private void Set(LogSubscription[] all)
    {
        _all = all;
        LevelMin = all.Length == 0 ? LogLevel.None : all.Min(static it => it.LevelMin);
    }
}
