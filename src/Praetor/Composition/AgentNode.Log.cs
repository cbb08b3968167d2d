using Microsoft.Extensions.Logging;

namespace Praetor.Composition;

internal sealed partial class AgentNode
{
    // These two messages use Consul's text, because scripts wait for them and people search for them.
    [LoggerMessage(LogLevel.Information, "Consul agent running!")]
    private static partial void LogRunning(ILogger logger);

    [LoggerMessage(LogLevel.Error, "{Reason}")]
    private static partial void LogJoinFailed(ILogger logger, string reason);

    [LoggerMessage(LogLevel.Information, "Leaving the gossip pools")]
    private static partial void LogLeaving(ILogger logger);

    [LoggerMessage(
        LogLevel.Warning,
        "Timeout on graceful leave: other members may report this agent as failed. To remove it, run praetor "
            + "force-leave {Node} on another member"
    )]
    private static partial void LogLeaveTimedOut(ILogger logger, string node);

    [LoggerMessage(LogLevel.Information, "Graceful shutdown disabled. Exiting")]
    private static partial void LogNotLeaving(ILogger logger);

    [LoggerMessage(LogLevel.Warning, "{Warning}")]
    private static partial void LogConfigurationWarning(ILogger logger, string warning);

    [LoggerMessage(LogLevel.Information, "Requesting shutdown")]
    private static partial void LogStopping(ILogger logger);
}
