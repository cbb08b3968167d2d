using Microsoft.Extensions.Logging;

namespace Praetor.Agent.Servers;

public sealed partial class ClusterChoice
{
    private const string Advice =
        "If you did not expect that, see \"Two clusters run in one datacenter\" in docs/howto/recover-a-cluster.md";

    [LoggerMessage(
        LogLevel.Warning,
        "This agent's own Raft cluster has had no leader for 30 seconds, so the agent uses the cluster of the "
            + "servers {Servers} until its own cluster returns. "
            + Advice
    )]
    private static partial void LogWentAway(ILogger logger, string servers);

    [LoggerMessage(
        LogLevel.Warning,
        "This agent's own Raft cluster has no leader, and the agent cannot safely use the other servers {Servers}. "
            + "See \"Which cluster a client agent uses\" in docs/howto/recover-a-cluster.md. "
            + "To let the agent choose again, stop it and delete {File}"
    )]
    private static partial void LogStaying(ILogger logger, string servers, string file);

    [LoggerMessage(LogLevel.Warning, "The agent could not save which Raft cluster it uses, will retry: {Error}")]
    private static partial void LogNotSaved(ILogger logger, string error);

    [LoggerMessage(LogLevel.Information, "This agent returns to its own Raft cluster, which has the servers {Servers}")]
    private static partial void LogReturned(ILogger logger, string servers);

    [LoggerMessage(
        LogLevel.Warning,
        "The agent could not read which Raft cluster it used, so it chooses one again: file={File} error={Error}"
    )]
    private static partial void LogNotLoaded(ILogger logger, string file, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "The Raft cluster of the servers {Servers} is now this agent's own cluster, and replaces the former one. "
            + Advice
    )]
    private static partial void LogAdopted(ILogger logger, string servers);
}
