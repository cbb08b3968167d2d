using Microsoft.Extensions.Logging;

namespace Praetor.Composition;

internal sealed partial class AgentNode
{
    // These two messages use Consul's text, because scripts wait for them and people search for them.
    [LoggerMessage(EventId = 12512, Level = LogLevel.Information, Message = "Consul agent running!")]
    private static partial void LogRunning(ILogger logger);

    [LoggerMessage(EventId = 12505, Level = LogLevel.Error, Message = "{Reason}")]
    private static partial void LogJoinFailed(ILogger logger, string reason);

    [LoggerMessage(EventId = 12506, Level = LogLevel.Information, Message = "Leaving the gossip pools")]
    private static partial void LogLeaving(ILogger logger);

    [LoggerMessage(
        EventId = 12507,
        Level = LogLevel.Warning,
        Message = "Timeout on graceful leave: other members may report this agent as failed. To remove it, run praetor "
            + "force-leave {Node} on another member"
    )]
    private static partial void LogLeaveTimedOut(ILogger logger, string node);

    [LoggerMessage(EventId = 12508, Level = LogLevel.Information, Message = "Graceful shutdown disabled. Exiting")]
    private static partial void LogNotLeaving(ILogger logger);

    [LoggerMessage(EventId = 12509, Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogConfigurationWarning(ILogger logger, string warning);

    [LoggerMessage(EventId = 12004, Level = LogLevel.Information, Message = "Requesting shutdown")]
    private static partial void LogStopping(ILogger logger);
}
