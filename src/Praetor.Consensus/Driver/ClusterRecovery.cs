using System.Globalization;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Replaces a server's Raft configuration after a permanent loss of quorum. All log entries are treated as committed,
/// and a snapshot with the new configuration replaces the log. Appending the configuration would be unsafe. The
/// remaining logs may differ in length, and entries with the same index and term must be identical.
/// </summary>
internal static class ClusterRecovery
{
    /// <summary>Also applies the log to the state machine. An interrupted recovery can be repeated.</summary>
    /// <exception cref="StorageException">The disk fails, or holds nothing to recover.</exception>
    public static async ValueTask RunAsync(
        RaftDisk disk,
        IStateMachine machine,
        ServerConfiguration raftPeers,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var tail = disk.Recovered.Tail;
        if (tail.Last == default && disk.AcceptedLoss is not null && raftPeers.Servers is [_])
        {
            // The only server has lost its whole log, and the operator has chosen to start again with an empty state.
            var first = new LogWrite(0);
            first.Operations.Add(new LogOperation.Append(ConfigurationCodec.FirstEntry(raftPeers)));
            await disk.Log.WriteAsync([first]);
            return;
        }

        if (tail.Last == default)
        {
            throw new StorageException(
                "peers.json cannot be used: this server has no data to recover. Delete the file, and let the server join the others"
            );
        }

        ApplyAll(disk, machine);
        var mark = new SnapshotMark(tail.Last, tail.LastTerm, raftPeers, tail.Last);
        using (var state = machine.Snapshot())
        using (var writer = disk.Snapshots.Create(mark, ChooseSnapshotTime(disk, now)))
        {
            await state.WriteAsync(writer.State, cancellationToken);
            await writer.CompleteAsync();
        }

        var write = new LogWrite(0);
        write.Operations.Add(new LogOperation.Reset(mark.Index, mark.Term));
        await disk.Log.WriteAsync([write]);
    }

    /// <summary>
    /// Of two snapshots with the same term and index, the one with the later time in its ID is used. The new snapshot
    /// must be that one, even if the clock has been set back.
    /// </summary>
    private static DateTimeOffset ChooseSnapshotTime(RaftDisk disk, DateTimeOffset now) =>
        disk.Snapshots.List() is [var newest, ..]
        && long.TryParse(newest.Id.Split('-')[^1], CultureInfo.InvariantCulture, out var milliseconds)
        && milliseconds >= now.ToUnixTimeMilliseconds()
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds + 1)
            : now;

    private static void ApplyAll(RaftDisk disk, IStateMachine machine)
    {
        foreach (var entries in disk.BatchesAfterSnapshot())
        {
            foreach (var entry in entries)
            {
                if (entry.Type == LogEntryType.Command)
                {
                    machine.Apply(entry);
                }
            }

            machine.BatchApplied(entries[^1].Index);
        }
    }
}
