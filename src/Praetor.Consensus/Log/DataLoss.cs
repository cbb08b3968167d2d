using Praetor.Consensus.Core;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// What this server has acknowledged and can no longer read. It does not start then. Only if it is the single server of
/// its group, its operator can accept the loss by creating a file, which is deleted with the first start that succeeds.
/// A member of a larger group must not vote with a shortened log: it could elect a leader that lacks committed entries,
/// which the other servers then delete.
/// </summary>
/// <param name="What">What is missing, and how we know.</param>
/// <param name="Cut">Where the log must be cut to go on without it; null if it ends there already.</param>
internal sealed record DataLoss(string What, CutTail? Cut)
{
    /// <summary>The file, in the Raft folder, by which an operator accepts the loss.</summary>
    public const string AcceptanceFile = "accept-data-loss";

    /// <summary>
    /// Compares what recovery found with what must be there. The newest snapshot covers everything up to its index,
    /// however damaged the log is there; behind it the log must have no gap, up to the index that was durable.
    /// </summary>
    /// <param name="segments">What can be read.</param>
    /// <param name="snapshot">The newest whole snapshot.</param>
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

    /// <summary>
    /// Whether the operator can accept the loss: no other server of the group can have what is lost here.
    /// </summary>
    /// <param name="group">
    /// The newest configuration that is known; empty if none is, and then there may be other servers.
    /// </param>
    public static bool IsAcceptable(ServerConfiguration group) => group.Servers.Count == 1;

    /// <summary>The refusal to start, with the way out.</summary>
    public StorageException ToException(IDisk disk, string folder, ServerConfiguration group)
    {
        var path = $"{disk.Description}/{folder}";
        var others =
            group.Servers.Count == 0
                ? "This server no longer knows whether the cluster has other servers. If there are other servers"
                : $"The cluster has {group.Servers.Count} servers, and the others may still have this data";
        var advice = IsAcceptable(group)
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
