using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Agent.Checks;

/// <summary>
/// Logs that a check fails and why, and that it passes again. The sentences are Consul's, which alerts match.
/// </summary>
internal static partial class CheckLog
{
    // Enough for a network error, or for a status line and the start of a body. The API returns the whole output.
    private const int ReasonBytesMax = 256;

    /// <summary>Logs a result that changes the check's status, and a first result that is not passing.</summary>
    /// <param name="before">The check before the result; null if there is none.</param>
    /// <param name="after">The check afterwards. It is unchanged if the result was for an earlier registration.</param>
    /// <param name="output">The output of the result.</param>
    public static void Write(ILogger logger, CheckEntry? before, CheckEntry? after, string output)
    {
        if (before is null || after is not { HasResult: true, Check: var check })
        {
            return;
        }

        var isChange = before.Check.Status != check.Status;
        if (check.Status != HealthStatus.Passing && (isChange || !before.HasResult))
        {
            // The output of an HTTP check repeats its URL.
            var reason = CheckOutput.Shorten(UrlSecrets.Remove(output.Trim()), ReasonBytesMax);
            LogFails(logger, check.Status, check.CheckID, reason);
        }
        else if (isChange)
        {
            LogPasses(logger, check.CheckID);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Check is now {Status}: check={Check} output={Output}")]
    private static partial void LogFails(ILogger logger, string status, string check, string output);

    [LoggerMessage(LogLevel.Information, "Check is now passing: check={Check}")]
    private static partial void LogPasses(ILogger logger, string check);
}
