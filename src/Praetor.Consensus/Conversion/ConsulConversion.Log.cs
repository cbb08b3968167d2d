using Microsoft.Extensions.Logging;

namespace Praetor.Consensus.Conversion;

public sealed partial class ConsulConversion
{
    [LoggerMessage(LogLevel.Information, "Converting Consul's Raft data in {Directory}")]
    private static partial void LogConverting(ILogger logger, string directory);

    [LoggerMessage(
        LogLevel.Information,
        "Converting Consul's Raft data: step={Step} index={Index} done_mb={Megabytes}"
    )]
    private static partial void LogProgress(ILogger logger, string step, ulong index, long megabytes);

    [LoggerMessage(LogLevel.Information, "Copying Consul's Raft data to a backup")]
    private static partial void LogCopying(ILogger logger);

    [LoggerMessage(
        LogLevel.Information,
        "Converted Consul's Raft data in {Seconds:F1} s. Consul's files are in {Directory}. "
            + "Do not move them back. Delete that directory after the migration"
    )]
    private static partial void LogConverted(ILogger logger, double seconds, string directory);

    [LoggerMessage(
        LogLevel.Warning,
        "Failed to create the directory that keeps Consul from starting on Praetor's data. "
            + "The next start tries again: {Failure}"
    )]
    private static partial void LogNoGuard(ILogger logger, string failure);
}
