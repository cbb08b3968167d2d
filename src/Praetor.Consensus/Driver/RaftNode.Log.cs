using Microsoft.Extensions.Logging;

namespace Praetor.Consensus.Driver;

public sealed partial class RaftNode
{
    [LoggerMessage(
        LogLevel.Warning,
        "The last write to the Raft log was incomplete, which is normal after a crash: "
            + "{File} was truncated at offset {Offset}, and {Bytes} bytes were removed"
    )]
    private static partial void LogTailCut(ILogger logger, string file, long offset, long bytes);

    [LoggerMessage(
        LogLevel.Warning,
        "Skipped an item while opening the Raft data. No data is lost, "
            + "because the newest snapshot and the log after it are intact: {What}"
    )]
    private static partial void LogSkipped(ILogger logger, string what);

    [LoggerMessage(
        LogLevel.Warning,
        "This server starts with missing Raft data, because the operator has accepted the loss: {What}"
    )]
    private static partial void LogLossAccepted(ILogger logger, string what);

    [LoggerMessage(
        LogLevel.Warning,
        "This server, {Id}, is not in the Raft configuration stored in {Directory}: {Servers}. "
            + "It will participate again after the leader adds it"
    )]
    private static partial void LogNotARaftPeer(ILogger logger, ServerId id, string directory, string servers);

    [LoggerMessage(LogLevel.Warning, "found peers.json file, recovering Raft configuration: {Servers}")]
    private static partial void LogRecoveringCluster(ILogger logger, string servers);

    [LoggerMessage(LogLevel.Information, "deleted peers.json file after successful recovery")]
    private static partial void LogClusterRecovered(ILogger logger);
}
