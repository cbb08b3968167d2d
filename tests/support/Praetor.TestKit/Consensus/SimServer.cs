using Praetor.Consensus;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Storage;

namespace Praetor.TestKit.Consensus;

/// <summary>
/// One server of a simulated cluster: the real core, log, recovery and snapshots over a simulated disk, and the
/// driver's order of effects without its loops.
/// </summary>
internal sealed class SimServer(SimCluster cluster, ServerId id, SimDisk disk, ServerConfiguration? bootstrap)
{
    // Small, so that segments roll, snapshots fall due and followers outlive their leaders' logs within a short run.
    private const int SegmentBytes = 700;
    private const string DirectoryPath = "raft";

    // The newest segment, however many the log has.
    private const int OpenFilesMax = 1;

    private readonly Queue<(ProposeRequest Request, LogIndex Index, Term Term)> _awaited = new();
    private readonly Dictionary<RaftRequest, LogIndex> _reads = [];
    private readonly List<LogWrite> _pending = [];
    private readonly RaftEffects _effects = new();

    // The terms of the entries that the core has asked to be written, durable or not, and of the one before them.
    private readonly SortedDictionary<ulong, Term> _inMemory = [];
    private RaftDisk? _open;

    // The snapshot that stands for everything before it on this server's disk.
    private SnapshotMark _snapshotOnDisk = SnapshotMark.None;
    private SnapshotMark _at = SnapshotMark.None;
    private bool _isFlushing;
    private bool _isMarkDue;

    public ServerId Id => id;

    public SimDisk Disk => disk;

    public RaftCore? Core { get; private set; }

    public bool IsUp => Core is not null;

    public ChainMachine Machine { get; private set; } = new();

    /// <summary>Called once, when this server next hands an operator's archive to its core.</summary>
    public Action? AfterNextRestore { get; set; }

    /// <summary>Until when the process stands still: what is due for it waits.</summary>
    public TimeSpan StallsUntil { get; set; }

    /// <summary>Counts starts: what was under way before a crash is for another life.</summary>
    public int Life { get; private set; }

    /// <summary>What is on this server's disk for certain: the terms of its entries.</summary>
    public SortedDictionary<ulong, Term> OnDisk { get; } = [];

    public void Start()
    {
        Life++;
        var options = new RaftDiskOptions
        {
            DirectoryPath = DirectoryPath,
            SegmentBytes = SegmentBytes,
            SnapshotsRetained = 2,
            Salt = (uint)cluster.Random.Next(1, int.MaxValue),
        };
        var opening = RaftDisk.OpenAsync(disk, options).AsTask();
        _open = SimCluster.Finished(opening);
        Machine = new ChainMachine();
        var recovered = _open.Recovered;
        _at = recovered.Snapshot;
        _snapshotOnDisk = recovered.Snapshot;
        if (_open.NewestSnapshot is { } newest)
        {
            RestoreMachine(newest);
        }

        var onDiskBefore = OnDisk.ToList();
        OnDisk.Clear();
        _inMemory.Clear();
        _inMemory[recovered.Tail.Previous.Value] = recovered.Tail.PreviousTerm;
        for (var index = recovered.Tail.Previous.Next; index <= recovered.Tail.Last; index = index.Next)
        {
            OnDisk[index.Value] = _inMemory[index.Value] = recovered.Tail.TermAt(index)!.Value;
        }

        cluster.Checker.Restarted(this, onDiskBefore);
        Core = new RaftCore(SimCluster.OptionsFor(id), recovered, cluster.Random, cluster.Now);

        // As the driver's loop for the durable index does when it starts.
        SimCluster.Finished(_open.Mark.SaveAsync().AsTask());
        if (bootstrap is not null && recovered.Tail.Last == default)
        {
            Step(new BootstrapRequest(bootstrap));
        }
    }

    /// <summary>
    /// The power fails, and what the disk has not promised may be gone; or only the process is killed, and what it has
    /// written is to be read again, promised or not.
    /// </summary>
    public void Crash()
    {
        if (cluster.Random.Next(2) == 0)
        {
            disk.Crash();
        }
        else
        {
            disk.Kill();
        }

        var led = Core?.Role is LeaderRole ? Core.Term : (Term?)null;
        Core = null;
        if (led is { } term)
        {
            cluster.Network.Ended(this, term);
        }

        _open = null;
        StallsUntil = default;
        _isFlushing = _isMarkDue = false;
        _pending.Clear();
        _awaited.Clear();
        _reads.Clear();
        cluster.Trace($"{id} crashes");
    }

    /// <summary>
    /// Takes the newest segment away from a server that is down. If it holds entries that the durable index speaks of,
    /// and no snapshot covers, the start must fail. Then the segment is put back.
    /// </summary>
    /// <returns>Whether there was something to reject.</returns>
    public bool CheckLossIsRejected()
    {
        const string Away = "segment-taken-away";
        var newest = disk.List($"{DirectoryPath}/log") is [.., var name] ? name : null;
        var durable = new DurableIndexFile(disk, DirectoryPath).Read() ?? default;
        if (
            newest is null
            || LogSegment.ParseFirstIndex(newest) is not { } first
            || first > durable
            || first <= _snapshotOnDisk.Index
        )
        {
            return false;
        }

        disk.Rename($"{DirectoryPath}/log/{newest}", Away);
        try
        {
            Start();
            throw new SafetyException($"{id} starts without entry {first}, and entries up to {durable} were durable");
        }
        catch (StorageException failure) when (failure.IsCorrupt)
        {
            disk.Rename(Away, $"{DirectoryPath}/log/{newest}");
            disk.SyncDirectory($"{DirectoryPath}/log");
            return true;
        }
    }

    public void Step(RaftInput input)
    {
        if (Core is null)
        {
            return;
        }

        if (input is ReadRequest read)
        {
            _reads[read] = cluster.Checker.LastAcknowledged;
        }

        _effects.Clear();
        Core.Step(input, cluster.Now, _effects);
        Core.Flush(cluster.Now, _effects);
        Perform(Core);
        if (Core.Role is LeaderRole { IsInDoubt: false })
        {
            cluster.Checker.IsLeader(id, Core);
        }
    }

    /// <summary>Takes a snapshot, as the driver's loop does in the background.</summary>
    public void TakeSnapshot()
    {
        if (Core is null || _at.Index == Core.Snapshot.Index)
        {
            return;
        }

        using (var writer = _open!.Snapshots.Create(_at, cluster.WallClock))
        {
            Machine.Write(writer.State);
            SimCluster.Finished(writer.CompleteAsync().AsTask());
        }

        cluster.Trace($"{id} takes a snapshot at {_at.Index}");
        Published(_at);
        Step(new RaftInput.SnapshotTaken(_at));
    }

    /// <summary>A leader's snapshot arrives, whole or broken off.</summary>
    /// <returns>Whether it is whole and on disk.</returns>
    public bool ReceiveSnapshot(ServerId from, Term term, SnapshotMeta meta, byte[] state, int arrived)
    {
        if (Core is null)
        {
            return false;
        }

        using var writer = _open!.Snapshots.Create(meta.ToMark(), cluster.WallClock);
        writer.State.Write(state.AsSpan(0, arrived));
        if (arrived < state.Length)
        {
            return false;
        }

        SimCluster.Finished(writer.StageAsync().AsTask());

        // The leader learns of it by the end of the transfer.
        var replyTo = new SimReplyAddress(static _ => { });
        Step(new RaftInput.SnapshotReceived(from, term, meta.ToMark()) { Snapshot = writer, ReplyTo = replyTo });
        return true;
    }

    /// <summary>
    /// Whether an entry is on this server's disk, by itself or in a snapshot. No snapshot holds an entry of a later
    /// term.
    /// </summary>
    public bool HasOnDisk(LogIndex index, Term term) =>
        (index <= _snapshotOnDisk.Index && term <= _snapshotOnDisk.Term)
        || (OnDisk.TryGetValue(index.Value, out var known) && known == term);

    private void Published(SnapshotMark mark)
    {
        if (mark.Term == _snapshotOnDisk.Term ? mark.Index > _snapshotOnDisk.Index : mark.Term > _snapshotOnDisk.Term)
        {
            _snapshotOnDisk = mark;
        }
    }

    private void Perform(RaftCore core)
    {
        foreach (var (request, index, term) in _effects.Accepted)
        {
            if (request is ProposeRequest propose)
            {
                _awaited.Enqueue((propose, index, term));
            }
        }

        foreach (var snapshot in _effects.Adopted)
        {
            snapshot.Publish();
            Published(core.Snapshot);
        }

        if (_effects.Write is { } write)
        {
            CheckWrite(write);
            _pending.Add(write);
            FlushSoon();
        }

        foreach (var (request, covered) in _effects.RestoredSnapshots)
        {
            cluster.Checker.RestoreBegun(covered);
            Later(cluster.DiskDelay(this), () => StoreArchive(request, covered));
        }

        cluster.Network.Send(_effects.Messages);
        if (_effects.Restore is { } mark)
        {
            cluster.Checker.Replaces(id, Machine, mark);
            RestoreMachine(_open!.Snapshots.List().First(meta => meta.Index == mark.Index && meta.Term == mark.Term));
            _at = mark;
            cluster.Checker.Applied(id, Machine);
            _open.Snapshots.Prune();
        }

        if (_effects.CommittedTo is { } commit)
        {
            Apply(core, commit);
        }

        Respond();
        if (core.Role is not LeaderRole)
        {
            _awaited.Clear(); // Their callers are told that the outcome is unknown.
        }

        Feed();
    }

    /// <summary>
    /// Makes an operator's archive a snapshot, as the caller of a restore does beside the core's loop.
    /// </summary>
    private void StoreArchive(RestoreRequest request, SnapshotMark mark)
    {
        using var writer = _open!.Snapshots.Create(mark, cluster.WallClock);
        ChainMachine.FromArchive(mark.Index, mark.Term).Write(writer.State);
        SimCluster.Finished(writer.StageAsync().AsTask());
        cluster.Trace($"{id} has stored an archive as snapshot {mark.Index}");
        AfterNextRestore?.Invoke();
        AfterNextRestore = null;
        Step(new RaftInput.RestoreReady(request, writer));
    }

    /// <summary>Does something after a time, unless this process has ended by then.</summary>
    private void Later(TimeSpan delay, Action action)
    {
        var life = Life;
        cluster.After(
            delay,
            this,
            () =>
            {
                if (life == Life && IsUp)
                {
                    action();
                }
            }
        );
    }

    private void CheckWrite(LogWrite write)
    {
        foreach (var operation in write.Operations)
        {
            switch (operation)
            {
                case LogOperation.TruncateFrom truncate:
                    cluster.Checker.Truncated(id, truncate.Index, index => _inMemory.GetValueOrDefault(index.Value));
                    RemoveFrom(_inMemory, truncate.Index);
                    break;
                case LogOperation.Append append:
                    var index = append.Entry.Index;
                    cluster.Checker.Appended(id, append.Entry, _inMemory[index.Previous.Value]);
                    _inMemory[index.Value] = append.Entry.Term;
                    break;
                case LogOperation.Reset reset:
                    _inMemory.Clear();
                    _inMemory[reset.SnapshotIndex.Value] = reset.SnapshotTerm;
                    break;
            }
        }
    }

    private void FlushSoon()
    {
        if (_isFlushing)
        {
            return;
        }

        _isFlushing = true;
        Later(cluster.DiskDelay(this), Flush);
    }

    private void Flush()
    {
        var writes = _pending.ToList();
        _pending.Clear();

        // The power may fail during the write, so what it truncates is no longer on the disk for certain.
        foreach (var truncation in writes.SelectMany(write => write.Operations).OfType<LogOperation.TruncateFrom>())
        {
            Mirror(truncation);
        }

        SimCluster.Finished(_open!.Log.WriteAsync(writes).AsTask());
        foreach (var operation in writes.SelectMany(write => write.Operations))
        {
            Mirror(operation);
        }

        if (disk.OpenFiles > OpenFilesMax)
        {
            throw new SafetyException($"{id} keeps {disk.OpenFiles} files open");
        }

        _isFlushing = false;
        MarkSoon();
        Step(new RaftInput.Persisted(writes[^1].Sequence));
        if (_pending.Count > 0)
        {
            FlushSoon();
        }
    }

    /// <summary>The durable index follows within a second, as in the driver.</summary>
    private void MarkSoon()
    {
        if (_isMarkDue)
        {
            return;
        }

        _isMarkDue = true;
        Later(
            cluster.Random.NextSpan(TimeSpan.FromSeconds(1)),
            () =>
            {
                _isMarkDue = false;
                SimCluster.Finished(_open!.Mark.SaveAsync().AsTask());
            }
        );
    }

    private void Mirror(LogOperation operation)
    {
        switch (operation)
        {
            case LogOperation.Append append:
                OnDisk[append.Entry.Index.Value] = append.Entry.Term;
                break;
            case LogOperation.TruncateFrom truncate:
                RemoveFrom(OnDisk, truncate.Index);
                break;
            case LogOperation.Reset:
                OnDisk.Clear();
                break;
        }
    }

    private void Apply(RaftCore core, LogIndex commit)
    {
        foreach (var entry in Committed(commit))
        {
            cluster.Checker.Committed(id, entry.Index, entry.Term, () => cluster.IsOnMajorityOfDisks(core, entry));
            Machine.Apply(entry);
            cluster.Checker.Applied(id, Machine);
            var (configuration, configurationIndex) =
                entry.Type == LogEntryType.Configuration
                    ? (ConfigurationCodec.Decode(entry.Data.Span), entry.Index)
                    : (_at.Configuration, _at.ConfigurationIndex);
            _at = new SnapshotMark(entry.Index, entry.Term, configuration, configurationIndex);
            if (_awaited.TryPeek(out var awaited) && awaited.Index == entry.Index && awaited.Term == entry.Term)
            {
                _awaited.Dequeue();
                cluster.Checker.Acknowledge(entry.Index);
            }
        }

        if (_at.Index != commit)
        {
            throw new SafetyException($"{id} applied up to {_at.Index} and not to the commit index {commit}");
        }
    }

    private IEnumerable<LogEntry> Committed(LogIndex commit)
    {
        var firstInMemory = _effects.Committed is [var first, ..] ? first.Index : commit.Next;
        for (var next = _at.Index.Next; next < firstInMemory; )
        {
            var read =
                _open!.Log.Read(next, firstInMemory.Previous, 4096)
                ?? throw new SafetyException($"{id} lacks the committed entry {next} on disk");
            foreach (var entry in read)
            {
                yield return entry;
            }

            next = read[^1].Index.Next;
        }

        foreach (var entry in _effects.Committed)
        {
            yield return entry;
        }
    }

    private void Respond()
    {
        foreach (var (request, end, index) in _effects.Ended)
        {
            if (_reads.Remove(request, out var acknowledgedBefore) && end == RequestEnd.Confirmed)
            {
                cluster.Checker.ReadConfirmed(id, (index, Core!.Term), acknowledgedBefore); // Not null: it has just stepped.
                cluster.ReadsConfirmed++;
            }
        }
    }

    private void Feed()
    {
        foreach (var read in _effects.LogReads)
        {
            var entries = _open!.Log.Read(read.From, read.LastMax, 4096);
            cluster.After(
                TimeSpan.FromMilliseconds(1),
                this,
                () => Step(new RaftInput.LogWasRead(read.Peer, read.From, entries))
            );
        }

        foreach (var send in _effects.SnapshotSends)
        {
            var meta = _open!.Snapshots.List()[0];
            using var stream = _open.Snapshots.Open(meta);
            var state = new byte[meta.Size];
            stream.ReadExactly(state);
            cluster.Network.Ship(this, send, meta, state);
        }

        if (_effects.IsSnapshotDue)
        {
            Later(cluster.DiskDelay(this), TakeSnapshot);
        }
    }

    private void RestoreMachine(SnapshotMeta meta)
    {
        using var state = _open!.Snapshots.Open(meta);
        Machine.Restore(state);
    }

    private static void RemoveFrom(SortedDictionary<ulong, Term> terms, LogIndex from)
    {
        foreach (var index in terms.Keys.Where(index => index >= from.Value).ToList())
        {
            terms.Remove(index);
        }
    }
}
