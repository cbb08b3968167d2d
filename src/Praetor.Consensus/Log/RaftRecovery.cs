using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>Performs the steps that <see cref="RaftDisk.OpenAsync"/> lists. Used once.</summary>
internal sealed class RaftRecovery(IDisk disk, RaftDiskOptions options)
{
    private readonly string _directory = options.DirectoryPath;
    private readonly string _logDirectory = SegmentedLog.GetDirectory(options.DirectoryPath);
    private readonly string _acceptance = $"{options.DirectoryPath}/{DataLoss.AcceptanceFile}";
    private readonly SnapshotStore _snapshots = new(disk, options.DirectoryPath, options.SnapshotsRetained);
    private readonly DurableIndexFile _mark = new(disk, options.DirectoryPath);

    /// <param name="held">The directory's lock. Disposing the result releases it.</param>
    public async ValueTask<RaftDisk> OpenAsync(IDisposable held)
    {
        var skipped = new List<string>();
        _snapshots.Prepare();
        var newest = _snapshots.FindNewest(skipped);
        var snapshot = newest?.ToMark() ?? SnapshotMark.None;
        var state = HardStateFile.Read(disk, _directory);
        var segments = SegmentRecovery.Read(disk, _logDirectory);
        var durable = _mark.Read() ?? default;
        if (IsBehindLostRestore(segments, snapshot))
        {
            await MakeDurableAsync(segments);
            segments = await ResetAsync(segments, snapshot) with { Torn = null };
            durable = snapshot.Index;
        }

        var loss = FindLoss(segments, snapshot, state, durable);
        if (loss is not null)
        {
            // A damaged snapshot may be what is missing.
            loss = loss with
            {
                What = string.Join("; ", [loss.What, .. skipped]),
            };
            segments = await AcceptLossAsync(loss, RecoverConfiguration(segments, snapshot));
        }

        skipped.AddRange(segments.Gaps.Select(gap => gap.Reason));
        await MakeDurableAsync(segments);
        var tail = BuildTail(segments, snapshot);
        if (segments.Segments.Count == 0 || IsReplacedBySnapshot(tail, snapshot))
        {
            segments = await ResetAsync(segments, snapshot);
            tail = BuildTail(segments, snapshot);
        }
        else if (segments.Gaps.Count > 0)
        {
            // The entries before the damage are unusable, and the snapshot covers them.
            tail.CompactTo(snapshot.Index);
        }

        // A new server writes term 0 too, because it may store a leader's snapshot before the core writes a term
        // (regression: raft seed 86).
        if (state is null)
        {
            state = new HardState(tail.LastTerm, null);
            await HardStateFile.WriteAsync(disk, _directory, state);
        }

        var log = new SegmentedLog(disk, options, _mark, segments, tail.LastTerm);
        Finish(tail.Last);
        return new RaftDisk(held, log, _mark, _snapshots)
        {
            Recovered = new RecoveredLog
            {
                State = state,
                Snapshot = snapshot,
                Tail = tail,
                Configurations = new ConfigurationHistory(
                    (snapshot.ConfigurationIndex, snapshot.Configuration),
                    segments.Configurations.Select(entry => (entry.Index, ConfigurationCodec.Decode(entry.Data.Span)))
                ),
            },
            NewestSnapshot = newest,
            Torn = segments.Torn,
            Skipped = skipped,
            AcceptedLoss = loss?.What,
        };
    }

    /// <summary>
    /// Whether the log continues a restore that the snapshot has replaced: a crash came before the log was reset. Zero
    /// is the term of a damaged header.
    /// </summary>
    private static bool IsBehindLostRestore(RecoveredSegments segments, SnapshotMark snapshot) =>
        segments.Segments.Exists(segment =>
            segment.FirstIndex > snapshot.Index
            && segment.PreviousTerm > default(Term)
            && segment.PreviousTerm < snapshot.Term
        );

    private DataLoss? FindLoss(RecoveredSegments segments, SnapshotMark snapshot, HardState? state, LogIndex durable)
    {
        // Recovery leaves a whole segment out only if its header cannot be read.
        var damage = segments.Torn is { Offset: 0 } torn
            ? $"the header of {disk.Description}/{torn.Path} is damaged"
            : null;
        if (DataLoss.Find(segments, snapshot, durable) is { } loss)
        {
            return damage is null ? loss : loss with { What = $"{loss.What}; {damage}" };
        }

        // The first start begins an empty segment before it writes anything else, and a log is never without one after
        // that.
        var hasTermOrSnapshot = HardStateFile.Exists(disk, _directory) || snapshot.Index > default(LogIndex);
        if (segments.Segments.Count == 0 && hasTermOrSnapshot)
        {
            var why = damage ?? $"{disk.Description}/{_logDirectory} has no segment";
            return new DataLoss($"the log is missing: {why}", null);
        }

        // The term is written before the first entry or snapshot.
        return state is null && (hasTermOrSnapshot || segments.Terms.Count > 0)
            ? new DataLoss("the file term, which holds this server's term and vote, is missing or damaged", null)
            : null;
    }

    /// <summary>The configuration from peers.json, or else the newest readable configuration.</summary>
    private ServerConfiguration RecoverConfiguration(RecoveredSegments segments, SnapshotMark snapshot) =>
        PeersFile.Read(disk, _directory)
        ?? (
            segments.NewestConfiguration is { } entry && entry.Index > snapshot.ConfigurationIndex
                ? ConfigurationCodec.Decode(entry.Data.Span)
                : snapshot.Configuration
        );

    private async ValueTask<RecoveredSegments> AcceptLossAsync(DataLoss loss, ServerConfiguration raftPeers)
    {
        if (!DataLoss.IsAcceptable(raftPeers) || !disk.FileExists(_acceptance))
        {
            throw loss.ToException(disk, _directory, raftPeers);
        }

        // Reset the durable index before truncating. After a crash, the next start must find either the same loss or a
        // consistent, shorter log.
        _mark.FallBackTo(default);
        if (loss.Cut is { } cut)
        {
            await SegmentRecovery.CutAsync(disk, _logDirectory, cut);
        }

        return SegmentRecovery.Read(disk, _logDirectory);
    }

    /// <remarks>
    /// A process that was killed before its sync leaves data and directory entries that are readable but not yet on
    /// disk. They will count as durable, so they must be synced (regression: disk seed 6).
    /// </remarks>
    private async ValueTask MakeDurableAsync(RecoveredSegments segments)
    {
        disk.SyncDirectory(_logDirectory);
        if (segments.Torn is { } torn)
        {
            await SegmentRecovery.CutAsync(disk, _logDirectory, torn);
        }

        if (segments.Segments is [.., var last])
        {
            using var file = disk.OpenAppend(last.Path);
            await file.SyncAsync();
        }
    }

    private static LogTail BuildTail(RecoveredSegments segments, SnapshotMark snapshot)
    {
        if (segments.Segments.Count == 0)
        {
            return new LogTail(snapshot.Index, snapshot.Term, [], snapshot.Index);
        }

        var previous = segments.First.Previous;
        var previousTerm = segments.PreviousTerm ?? (previous == snapshot.Index ? snapshot.Term : default);
        return new LogTail(previous, previousTerm, segments.Terms, segments.Last);
    }

    private static bool IsReplacedBySnapshot(LogTail tail, SnapshotMark snapshot) =>
        snapshot.Index > tail.Last || (snapshot.Index >= tail.Previous && tail.TermAt(snapshot.Index) != snapshot.Term);

    private async ValueTask<RecoveredSegments> ResetAsync(RecoveredSegments segments, SnapshotMark snapshot)
    {
        var write = new LogWrite(0);
        write.Operations.Add(new LogOperation.Reset(snapshot.Index, snapshot.Term));
        using var log = new SegmentedLog(disk, options, _mark, segments, snapshot.Term);
        await log.WriteAsync([write]);
        return SegmentRecovery.Read(disk, _logDirectory) with { Torn = segments.Torn };
    }

    /// <remarks>
    /// The durable index is saved later by its own loop (see <see cref="DurableIndexFile"/>). The old index is still
    /// valid, and a server with a full disk must be able to start.
    /// </remarks>
    private void Finish(LogIndex last)
    {
        _mark.Reached(last);
        disk.SyncDirectory(_directory);
        if (disk.FileExists(_acceptance))
        {
            disk.Delete(_acceptance);
            disk.SyncDirectory(_directory);
        }
    }
}
