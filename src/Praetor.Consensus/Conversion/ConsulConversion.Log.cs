using Microsoft.Extensions.Logging;

namespace Praetor.Consensus.Conversion;

public sealed partial class ConsulConversion
{
    [LoggerMessage(
        EventId = 2070,
        Level = LogLevel.Information,
        Message = "Converting Consul's Raft data in {Directory}"
    )]
    private static partial void LogConverting(ILogger logger, string directory);

    [LoggerMessage(
        EventId = 2071,
        Level = LogLevel.Information,
        Message = "Converting Consul's Raft data: step={Step} index={Index} done_mb={Megabytes}"
    )]
    private static partial void LogProgress(ILogger logger, string step, ulong index, long megabytes);

    [LoggerMessage(EventId = 2074, Level = LogLevel.Information, Message = "Copying Consul's Raft data to a backup")]
    private static partial void LogCopying(ILogger logger);

    [LoggerMessage(
        EventId = 2072,
        Level = LogLevel.Information,
        Message = "Converted Consul's Raft data in {Seconds:F1} s. Consul's files are in {Directory}. "
            + "Do not move them back. Delete that directory after the migration"
    )]
    private static partial void LogConverted(ILogger logger, double seconds, string directory);

    [LoggerMessage(
        EventId = 2073,
        Level = LogLevel.Warning,
        Message = "Failed to create the directory that keeps Consul from starting on Praetor's data. "
            + "The next start tries again: {Failure}"
    )]
    private static partial void LogNoGuard(ILogger logger, string failure);
}
