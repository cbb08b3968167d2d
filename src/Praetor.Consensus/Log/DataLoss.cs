using Praetor.Consensus.Core;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// Describes acknowledged data that this server can no longer read, which prevents it from starting. In a single-server
/// cluster, the operator can accept the loss by creating a file, which the next successful start deletes. In a larger
/// cluster, a server must not vote with a shortened log. It could elect a leader that lacks committed entries, which
/// the other servers would then delete.
/// </summary>
/// <param name="What">What is missing, and how we know.</param>
/// <param name="Cut">
/// Where to truncate the log to continue without the data. Null if the log already ends there.
/// </param>
internal sealed record DataLoss(string What, CutTail? Cut)
{
    /// <summary>The file, in the Raft directory, by which an operator accepts the loss.</summary>
    public const string AcceptanceFile = "accept-data-loss";

    /// <summary>
    /// Checks the recovered log for lost entries. Damage up to the snapshot's index is harmless. From there to the
    /// durable index, the log must have no gap.
    /// </summary>
    /// <param name="segments">The readable segments.</param>
    /// <param name="snapshot">The newest intact snapshot.</param>
    /// <param name="durable">What <see cref="DurableIndexFile"/> says.</param>
    public static DataLoss? Find(RecoveredSegments segments, SnapshotMark snapshot, LogIndex durable)
    {
        var end = LogIndex.Max(segments.Last, durable);
        if (segments.Segments is [var first, ..] && first.FirstIndex.Previous > snapshot.Index)
        {
            var newest =
                snapshot.Index == default ? "there is no snapshot" : $"the newest snapshot ends at {snapshot.Index}";
            return new DataLoss(
                Missing(snapshot.Index.Next, end, $"the log begins with entry {first.FirstIndex}, and {newest}"),
                new CutTail(first.Path, 0, 0)
            );
        }

        if (segments.Gaps.Find(gap => gap.Last >= gap.First && gap.Last > snapshot.Index) is { } gap)
        {
            return new DataLoss(Missing(LogIndex.Max(gap.First, snapshot.Index.Next), end, gap.Reason), gap.Cut);
        }

        var last = LogIndex.Max(segments.Last, snapshot.Index);
        return durable > last
            ? new DataLoss(
                Missing(
                    last.Next,
                    durable,
                    $"the log had been synced to disk up to entry {durable}, but now ends with entry {last}"
                ),
                null
            )
            : null;
    }

    /// <summary>Whether the operator may accept the loss, because no other server can have the data.</summary>
    /// <param name="raftPeers">The newest known configuration. Empty means unknown, so other servers may exist.</param>
    public static bool IsAcceptable(ServerConfiguration raftPeers) => raftPeers.Servers.Count == 1;

    /// <summary>Builds the startup error, with instructions for recovery.</summary>
    public StorageException ToException(IDisk disk, string directory, ServerConfiguration raftPeers)
    {
        var path = $"{disk.Description}/{directory}";
        var others =
            raftPeers.Servers.Count == 0
                ? "This server no longer knows whether the cluster has other servers. If there are other servers"
                : $"The cluster has {raftPeers.Servers.Count} servers, and the others may still have this data";
        var advice = IsAcceptable(raftPeers)
            ? $"To start without the lost data, create the file {path}/{AcceptanceFile} and start again"
            // With its old ID the server would be a voter before it has the data, and could elect a leader that lacks
            // committed entries.
            : $"{others}: start the other servers first. "
                + $"Then delete the directory {path} of this server and the file node-id beside it, "
                + "and start this server without the bootstrap option. "
                + "It joins as a new server and receives all data from the leader. If no other server is left, "
                + $"create {path}/peers.json with only this server (peers.info in that directory describes the format), "
                + $"create the file {path}/{AcceptanceFile}, and start again. "
                + "In that case the missing data is lost permanently";
        return new StorageException(
            $"{path} has lost data that was durable: {What}. If you have the missing files, put them back. {advice}"
        )
        {
            IsCorrupt = true,
        };
    }

    private static string Missing(LogIndex from, LogIndex to, string why) =>
        $"log entries {from} to {to} are missing or cannot be used ({why})";
}
