using Microsoft.Extensions.Logging;

namespace Praetor.Client;

internal static partial class LockLog
{
    [LoggerMessage(2, LogLevel.Information, "This process is now the leader: key={Key} fencing_index={FencingIndex}")]
    public static partial void LogBecameLeader(this ILogger logger, string key, ulong fencingIndex);

    [LoggerMessage(3, LogLevel.Warning, "This process has lost a lock: key={Key} reason={Reason}")]
    public static partial void LogLost(this ILogger logger, string key, string reason);
}
