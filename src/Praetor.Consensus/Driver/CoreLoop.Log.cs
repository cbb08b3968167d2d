using Microsoft.Extensions.Logging;

namespace Praetor.Consensus.Driver;

internal sealed partial class CoreLoop
{
    // The texts up to the colon are HashiCorp Raft's, which people and their log filters search for.
    [LoggerMessage(LogLevel.Information, "entering follower state: term={Term} leader={Leader}")]
    private static partial void LogFollower(ILogger logger, ulong term, string leader);

    [LoggerMessage(LogLevel.Information, "starting pre-vote: term={Term}")]
    private static partial void LogPreVote(ILogger logger, ulong term);

    [LoggerMessage(LogLevel.Information, "entering candidate state: term={Term}")]
    private static partial void LogCandidate(ILogger logger, ulong term);

    [LoggerMessage(LogLevel.Information, "election won: term={Term}")]
    private static partial void LogElectionWon(ILogger logger, ulong term);

    [LoggerMessage(LogLevel.Information, "entering leader state: leader={Leader}")]
    private static partial void LogLeader(ILogger logger, ServerId leader);

    [LoggerMessage(LogLevel.Warning, "no known peers, aborting election")]
    private static partial void LogNoPeers(ILogger logger);

    [LoggerMessage(
        LogLevel.Warning,
        "The disk has not completed a write to the Raft log for {Seconds:F1} s. Writes are blocked until the disk responds"
    )]
    private static partial void LogDiskStalled(ILogger logger, double seconds);

    [LoggerMessage(LogLevel.Information, "The disk completes writes to the Raft log again")]
    private static partial void LogDiskRecovered(ILogger logger);

    [LoggerMessage(
        LogLevel.Warning,
        "Rejected a Raft message from server {From}: {Reason}. Further rejections are logged at most every 10 s"
    )]
    private static partial void LogRejected(ILogger logger, ServerId from, string reason);

    [LoggerMessage(
        LogLevel.Error,
        "This leader steps down: server {Follower} holds an interrupted restore and stores no entries, "
            + "and the other reachable servers do not form a quorum. Start the servers that are down, with their data. "
            + "If that is impossible and this message keeps repeating, "
            + "recover with a raft/peers.json that lists only this server, which has all acknowledged writes. "
            + "See \"A restore was interrupted\" in docs/howto/recover-a-cluster.md"
    )]
    private static partial void LogBlockedByRestore(ILogger logger, ServerId follower);
}
