using Microsoft.Extensions.Logging;

namespace Praetor.Registrator;

/// <summary>The messages that the registrator logs. The command adds the timestamp.</summary>
internal static partial class RegistratorLog
{
    [LoggerMessage(EventId = 23001, Level = LogLevel.Error, Message = "{Reason}")]
    public static partial void LogStartFailed(this ILogger logger, string reason);

    [LoggerMessage(
        EventId = 23002,
        Level = LogLevel.Warning,
        Message = "-ttl and -ttl-refresh have no effect with Consul. Use SERVICE_CHECK_TTL to create a TTL check"
    )]
    public static partial void LogTtlIgnored(this ILogger logger);

    [LoggerMessage(EventId = 23003, Level = LogLevel.Warning, Message = "{Variable} is ignored: {Reason}")]
    public static partial void LogVariableIgnored(this ILogger logger, string variable, string reason);

    [LoggerMessage(EventId = 23004, Level = LogLevel.Warning, Message = "The agent does not respond: {Reason}")]
    public static partial void LogAgentUnreachable(this ILogger logger, string reason);

    [LoggerMessage(EventId = 23005, Level = LogLevel.Information, Message = "Syncing services on {Count} containers")]
    public static partial void LogSyncStarted(this ILogger logger, int count);

    [LoggerMessage(EventId = 23006, Level = LogLevel.Information, Message = "{Action}: {Container} {Service}")]
    public static partial void LogServiceChanged(this ILogger logger, string action, string container, string service);

    [LoggerMessage(EventId = 23007, Level = LogLevel.Warning, Message = "{Note}")]
    public static partial void LogNote(this ILogger logger, string note);
}
