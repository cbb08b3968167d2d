using Microsoft.Extensions.Logging;

namespace Praetor.Registrator;

/// <summary>The messages that the registrator logs. The command adds the timestamp.</summary>
internal static partial class RegistratorLog
{
    [LoggerMessage(LogLevel.Error, "{Reason}")]
    public static partial void LogStartFailed(this ILogger logger, string reason);

    [LoggerMessage(
        LogLevel.Warning,
        "-ttl and -ttl-refresh have no effect with Consul. Use SERVICE_CHECK_TTL to create a TTL check"
    )]
    public static partial void LogTtlIgnored(this ILogger logger);

    [LoggerMessage(LogLevel.Warning, "{Variable} is ignored: {Reason}")]
    public static partial void LogVariableIgnored(this ILogger logger, string variable, string reason);

    [LoggerMessage(LogLevel.Warning, "The agent does not respond: {Reason}")]
    public static partial void LogAgentUnreachable(this ILogger logger, string reason);

    [LoggerMessage(LogLevel.Information, "Syncing services on {Count} containers")]
    public static partial void LogSyncStarted(this ILogger logger, int count);

    [LoggerMessage(LogLevel.Information, "{Action}: {Container} {Service}")]
    public static partial void LogServiceChanged(this ILogger logger, string action, string container, string service);

    [LoggerMessage(LogLevel.Warning, "{Note}")]
    public static partial void LogNote(this ILogger logger, string note);
}
