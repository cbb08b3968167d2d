using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;

namespace Praetor.Xds;

/// <summary>
/// Logs why the configuration of a proxy is incomplete. If thousands of proxies share a cause, the log has one line,
/// which names the first proxy. Thread-safe.
/// </summary>
internal sealed partial class RenderLog(TimeProvider time, ILogger logger)
{
    // At the limit, all causes are forgotten. The rate limit then bounds the repeated lines.
    private const int CausesMax = 4096;

    private static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(10);

    // The rate is limited, because any client can open streams with new proxy names.
    private readonly RateLimitedLog _rate = new(time, TimeSpan.FromMinutes(1), burst: 60);

    // Guards the field below.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, long> _logged = new(StringComparer.Ordinal);

    public void Note(string proxy, string cause, bool isWaiting)
    {
        if (!IsDue(cause, out var suppressed))
        {
            return;
        }

        if (isWaiting)
        {
            LogWaiting(logger, proxy, cause, suppressed);
        }
        else
        {
            LogNote(logger, proxy, cause, suppressed);
        }
    }

    public void Ended(string proxy, string cause)
    {
        if (IsDue(cause, out var suppressed))
        {
            LogEnded(logger, proxy, cause, suppressed);
        }
    }

    private bool IsDue(string cause, out long suppressed)
    {
        suppressed = 0;
        lock (_gate)
        {
            if (_logged.TryGetValue(cause, out var last) && time.GetElapsedTime(last) < RepeatAfter)
            {
                return false;
            }

            if (_logged.Count >= CausesMax)
            {
                _logged.Clear();
            }

            _logged[cause] = time.GetTimestamp();
        }

        return _rate.IsDue(out suppressed);
    }

    [LoggerMessage(
        LogLevel.Warning,
        "A proxy waits for its configuration: proxy={Proxy} cause={Cause} suppressed={Suppressed}"
    )]
    private static partial void LogWaiting(ILogger logger, string proxy, string cause, long suppressed);

    [LoggerMessage(
        LogLevel.Warning,
        "A proxy lacks a part of its configuration: proxy={Proxy} cause={Cause} suppressed={Suppressed}"
    )]
    private static partial void LogNote(ILogger logger, string proxy, string cause, long suppressed);

    [LoggerMessage(
        LogLevel.Warning,
        "The xDS stream of a proxy was closed: proxy={Proxy} cause={Cause} suppressed={Suppressed}"
    )]
    private static partial void LogEnded(ILogger logger, string proxy, string cause, long suppressed);
}
