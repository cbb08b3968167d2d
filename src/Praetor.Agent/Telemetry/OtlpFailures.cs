using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;

namespace Praetor.Agent.Telemetry;

/// <summary>Logs failed requests to the OpenTelemetry collector, at most once a minute. Thread-safe.</summary>
public sealed partial class OtlpFailures(TimeProvider time, ILogger<OtlpFailures> logger)
{
    private readonly RateLimitedLog _lines = new(time, TimeSpan.FromMinutes(1));

    public void Report(string reason)
    {
        if (_lines.IsDue(out var suppressed))
        {
            LogNotSent(logger, reason, suppressed);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Failed to send a request to the OpenTelemetry collector: error={Reason} failed_since_last_line={Suppressed}"
    )]
    private static partial void LogNotSent(ILogger logger, string reason, long suppressed);
}
