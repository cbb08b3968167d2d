using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;

namespace Praetor.Server.Sessions;

/// <summary>
/// Logs why a session was invalidated, so that an operator can tell why its locks were lost. Called by the apply loop
/// and by the leader's rounds.
/// </summary>
internal sealed partial class InvalidationLog(TimeProvider time, ILogger<InvalidationLog> logger)
{
    // Enough for the locks of a failed node. If thousands of sessions expire at once, the excess is only counted.
    private const int LinesPerSecondMax = 20;

    private readonly RateLimitedLog _lines = new(time, TimeSpan.FromSeconds(1), LinesPerSecondMax);
    private volatile bool _leads;

    /// <summary>
    /// Whether this server is the leader and has applied its log. Only then does it log, because a restart replays old
    /// invalidations.
    /// </summary>
    public bool Leads
    {
        get => _leads;
        set => _leads = value;
    }

    public void Invalidated(string session, string reason)
    {
        if (Leads && _lines.IsDue(out var suppressed))
        {
            LogInvalidated(logger, session, reason, suppressed);
        }
    }

    [LoggerMessage(
        LogLevel.Information,
        "Session invalidated: session={Session} reason={Reason} invalidated_since_last_line={Suppressed}"
    )]
    private static partial void LogInvalidated(ILogger logger, string session, string reason, long suppressed);
}
