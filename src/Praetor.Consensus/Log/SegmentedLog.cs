using System.Buffers;
using Praetor.Foundation;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// The log on disk. Written by one loop, in writes that each end with a sync; read from any thread, as far as it is
/// durable. Only the segment being written is kept open.
/// </summary>
internal sealed class SegmentedLog : IDisposable
{
    // Fits one write of a busy server. A buffer that has grown for a huge entry is discarded.
    private const int BufferBytes = 256 << 10;
    private const int BufferKeptBytesMax = 8 << 20;

    // Space is reserved in steps, 256 KiB by default. Large writes reserve nothing, because their data dominates the
    // time of the sync.
    private const int ReservationsPerSegment = 64;
    private const int SmallWriteMax = 64 << 10;

    private readonly IDisk _disk;
    private readonly string _directory;
    private readonly int _segmentBytes;
    private readonly DurableIndexFile _mark;
    private readonly uint _salt;
    private ArrayBufferWriter<byte> _buffer = new(BufferBytes);
    private readonly List<int> _buffered = [];

    // The array is replaced on each change, so that readers see a consistent list.
    private volatile LogSegment[] _segments;
    private IDiskFile? _active;

    // How many bytes of the active segment are durable, and whether its directory entry is durable.
    private long _synced;
    private bool _isNameDurable;

    // The term of the last entry, for the header of the next segment.
    private Term _lastTerm;

    /// <param name="disk">Contains the Raft directory.</param>
    /// <param name="options">Where the log is, and how large its segments become.</param>
    /// <param name="mark">Is notified of each sync and truncation.</param>
    /// <param name="recovered">The segments that recovery found.</param>
    /// <param name="lastTerm">The term of the last entry, or of the snapshot that covers it.</param>
    public SegmentedLog(
        IDisk disk,
        RaftDiskOptions options,
        DurableIndexFile mark,
        RecoveredSegments recovered,
        Term lastTerm
    )
    {
        (_disk, _directory, _segmentBytes, _salt) = (disk, options.DirectoryPath, options.SegmentBytes, options.Salt);
        (_mark, _lastTerm) = (mark, lastTerm);
        _segments = [.. recovered.Segments];
        OpenLast();
        Invariant.Check(
            recovered.Torn is not { Offset: > 0 } torn || _active?.Path != torn.Path || _active.Length <= torn.Offset,
            "What follows the last record is cut before the log is continued."
        );
    }

    /// <summary>
    /// Called when the disk is full. The write is retried when the task completes. If null, the write fails.
    /// </summary>
    public Func<StorageException, ValueTask>? DiskFull { get; set; }

    private string SegmentDirectory => GetDirectory(_directory);

    /// <summary>The subdirectory of the Raft directory that contains the segments.</summary>
    public static string GetDirectory(string directory) => $"{directory}/log";

    /// <summary>
    /// Performs writes in order, and completes when all are durable. Consecutive appends share a sync.
    /// </summary>
    /// <exception cref="StorageException">
    /// The disk failed: the log must not be used any more, and the process ends.
    /// </exception>
    public async ValueTask WriteAsync(IReadOnlyList<LogWrite> writes)
    {
        HardState? state = null;
        foreach (var write in writes)
        {
            state = write.State ?? state;
        }

        if (state is not null)
        {
            // Write the term and vote first. A vote must be on disk before it is sent, and no stored entry may have a
            // higher term than the stored term.
            await WaitForSpaceAsync(() => HardStateFile.WriteAsync(_disk, _directory, state));
        }

        foreach (var write in writes)
        {
            foreach (var operation in write.Operations)
            {
                await PerformAsync(operation);
            }
        }

        await SyncAsync();
    }

    /// <summary>Reads a range of durable entries up to a byte limit. The first entry may exceed the limit.</summary>
    /// <returns>Null if the first of them is no longer in the log.</returns>
    public List<LogEntry>? Read(LogIndex from, LogIndex lastMax, int bytesMax)
    {
        var segments = _segments;
        var at = Array.FindLastIndex(segments, segment => segment.FirstIndex <= from);
        var entries = new List<LogEntry>();
        for (var bytes = 0L; at >= 0 && at < segments.Length && bytes < bytesMax && from <= lastMax; at++)
        {
            try
            {
                bytes += ReadSegment(segments[at], from, lastMax, bytesMax - bytes, entries);
            }
            catch (StorageException gone) when (gone.IsMissing && entries.Count == 0)
            {
                return null; // Compacted during the read.
            }

            from = entries.Count > 0 ? entries[^1].Index.Next : lastMax.Next;
        }

        return entries.Count > 0 ? entries : null;
    }

    /// <summary>The index of the first entry that was not deleted, whether it is written or not.</summary>
    public LogIndex First => _segments[0].FirstIndex;

    public void Dispose() => _active?.Dispose();

    private async ValueTask PerformAsync(LogOperation operation)
    {
        switch (operation)
        {
            case LogOperation.Append append:
                await AppendAsync(append.Entry);
                break;
            case LogOperation.TruncateFrom truncate:
                await SyncAsync();
                _mark.FallBackTo(truncate.Index.Previous);
                await TruncateFromAsync(truncate.Index);
                _lastTerm = truncate.PreviousTerm;
                break;
            case LogOperation.CompactTo compact:
                CompactTo(compact.Index);
                break;
            case LogOperation.Reset reset:
                await SyncAsync();
                _mark.FallBackTo(reset.SnapshotIndex);
                await ResetAsync(reset.SnapshotIndex, reset.SnapshotTerm);
                break;
            default:
                throw new InvariantException($"Unhandled operation {operation}.");
        }
    }

    private async ValueTask AppendAsync(LogEntry entry)
    {
        if (_active is not null && _active.Length + _buffer.WrittenCount >= _segmentBytes)
        {
            // The next segment is begun only when this one is durable to its end: recovery relies on it.
            await SyncAsync();
            _active.Dispose();
            _active = null;
        }

        if (_active is null)
        {
            await BeginAsync(entry.Index);
        }

        Invariant.Check(entry.Index == _segments[^1].LastIndex.Plus(_buffered.Count + 1L), "The log has no gaps.");
        _buffered.Add((int)_active!.Length + _buffer.WrittenCount); // Not null: begun above.
        LogRecord.Write(entry, new RecordPlace(_segments[^1].Salt, _buffered[^1]), _synced, _buffer);
        _lastTerm = entry.Term;
    }

    private async ValueTask BeginAsync(LogIndex first)
    {
        Invariant.Check(_buffered.Count == 0, "A segment is begun with nothing left for the one before.");
        var segment = new LogSegment(LogSegment.PathFor(SegmentDirectory, first), first, _lastTerm, _salt);
        await WaitForSpaceAsync(() =>
        {
            _active = _disk.OpenAppend(segment.Path);
            return ValueTask.CompletedTask;
        });
        Invariant.Check(_active!.Length == 0, "A new segment's file is new."); // Not null: opened above.
        await AppendAsync(_active, segment.Head());
        (_synced, _isNameDurable) = (0, false);
        _segments = [.. _segments, segment];
    }

    private async ValueTask SyncAsync()
    {
        if (_buffered.Count == 0)
        {
            return;
        }

        var active = _active!; // Not null: something was buffered for it.
        await AppendAsync(active, _buffer.WrittenMemory);
        ReserveSpace(active);
        await active.SyncAsync();
        if (!_isNameDurable)
        {
            _disk.SyncDirectory(SegmentDirectory);
            _isNameDurable = true;
        }

        _synced = active.Length;
        foreach (var offset in _buffered)
        {
            _segments[^1].Add(offset);
        }

        _buffered.Clear();
        _mark.Reached(_segments[^1].LastIndex);
        if (_buffer.Capacity > BufferKeptBytesMax)
        {
            _buffer = new ArrayBufferWriter<byte>(BufferBytes);
        }

        _buffer.ResetWrittenCount();
    }

    /// <summary>Reserves no more than the segment size, because only the last segment may end with zeros.</summary>
    private void ReserveSpace(IDiskFile active)
    {
        if (_buffer.WrittenCount <= SmallWriteMax)
        {
            var part = Math.Max(1, _segmentBytes / ReservationsPerSegment);
            active.Reserve(Math.Min(((active.Length / part) + 1) * part, _segmentBytes));
        }
    }

    /// <summary>Appends all bytes or none. If the disk fills up, the partial write is truncated.</summary>
    private ValueTask AppendAsync(IDiskFile file, ReadOnlyMemory<byte> bytes)
    {
        var length = file.Length;
        return WaitForSpaceAsync(() =>
        {
            try
            {
                file.Append(bytes.Span);
            }
            catch (StorageException full) when (full.IsFull && DiskFull is not null)
            {
                file.Truncate(length);
                throw;
            }

            return ValueTask.CompletedTask;
        });
    }

    /// <summary>
    /// Retries a write while the disk is full. This is safe because a rejected write does not affect acknowledged data.
    /// A failed sync is different, because the kernel may have dropped the unwritten data.
    /// </summary>
    private async ValueTask WaitForSpaceAsync(Func<ValueTask> write)
    {
        while (true)
        {
            try
            {
                await write();
                return;
            }
            catch (StorageException full) when (full.IsFull && DiskFull is not null)
            {
                await DiskFull(full);
            }
        }
    }

    /// <remarks>
    /// Deletes the newest file first, so that a crash leaves no gap. The first segment keeps at least its header,
    /// because recovery treats a log without segments as lost.
    /// </remarks>
    private async ValueTask TruncateFromAsync(LogIndex index)
    {
        while (_segments.Length > 1 && _segments[^1].FirstIndex >= index)
        {
            DeleteLast();
        }

        if (_segments.Length > 0 && _segments[^1] is var last && last.FindOffset(index) is { } offset)
        {
            OpenLast();
            last.TruncateFrom(index);
            _active!.Truncate(offset); // Not null: there is a last segment.
            await _active.SyncAsync();
            _synced = offset;
        }
    }

    private void CompactTo(LogIndex index)
    {
        var segments = _segments;
        var gone = 0;
        while (gone + 1 < segments.Length && segments[gone].LastIndex <= index)
        {
            gone++;
        }

        // Unpublish the segments before their files are deleted. If a crash brings some back, they are only older than
        // needed.
        _segments = segments[gone..];
        foreach (var segment in segments.AsSpan(0, gone))
        {
            _disk.Delete(segment.Path);
        }

        if (gone > 0)
        {
            _disk.SyncDirectory(SegmentDirectory);
        }
    }

    /// <summary>Replaces all entries with an empty segment that starts after a snapshot.</summary>
    /// <remarks>
    /// The new segment is durable before the old ones are deleted. After a crash in between, recovery finds old entries
    /// that the snapshot covers, and skips them, or does this again.
    /// </remarks>
    private async ValueTask ResetAsync(LogIndex snapshot, Term term)
    {
        await TruncateFromAsync(snapshot.Next);
        _lastTerm = term;
        if (_segments is [var only] && only.FirstIndex >= snapshot.Next)
        {
            await ReplaceOnlySegmentAsync(only, snapshot.Next);
            return;
        }

        if (_active is not null)
        {
            // Removes its reserved space, before it stops being the last segment.
            _active.Truncate(_active.Length);
            await _active.SyncAsync();
            _active.Dispose();
        }

        await BeginAsync(snapshot.Next);
        await _active!.SyncAsync(); // Not null: begun above.
        _disk.SyncDirectory(SegmentDirectory);
        (_synced, _isNameDurable) = (_active.Length, true);
        CompactTo(snapshot);
    }

    /// <summary>
    /// Handles a log that starts after the snapshot's index. The new segment does not sort last until the old segment
    /// is gone.
    /// </summary>
    private async ValueTask ReplaceOnlySegmentAsync(LogSegment old, LogIndex first)
    {
        var segment = new LogSegment(LogSegment.PathFor(SegmentDirectory, first), first, _lastTerm, _salt);
        _active?.Dispose();
        _active = null;
        await WaitForSpaceAsync(() => ReplacedFile.WriteAsync(_disk, segment.Path, segment.Head()));
        _segments = [segment];
        if (old.Path != segment.Path)
        {
            _disk.Delete(old.Path);
            _disk.SyncDirectory(SegmentDirectory);
        }

        OpenLast();
    }

    private void DeleteLast()
    {
        _active?.Dispose();
        _active = null;
        var last = _segments[^1];
        _segments = _segments[..^1];
        _disk.Delete(last.Path);
        _disk.SyncDirectory(SegmentDirectory);
    }

    private void OpenLast()
    {
        if (_active is null && _segments.Length > 0)
        {
            _active = _disk.OpenAppend(_segments[^1].Path);
            (_synced, _isNameDurable) = (_active.Length, true);
        }
    }

    private int ReadSegment(LogSegment segment, LogIndex from, LogIndex lastMax, long bytesMax, List<LogEntry> entries)
    {
        if (segment.FindOffset(from) is not { } start)
        {
            return 0;
        }

        var last = LogIndex.Min(lastMax, segment.LastIndex);
        using var file = _disk.OpenRead(segment.Path);
        var end = segment.FindOffset(last.Next) ?? (int)file.Length;
        var limit = Math.Min(end, start + Math.Max(bytesMax, FindEnd(segment, from, end) - start));
        var bytes = new byte[limit - start];
        var available = bytes.AsSpan(0, file.ReadAt(start, bytes));
        var used = 0;
        while (
            from <= last
            && LogRecord.TryRead(available[used..], new RecordPlace(segment.Salt, start + used), out var size, out _)
                is { } entry
        )
        {
            Invariant.Check(entry.Index == from, "An entry is where the log says it is.");
            entries.Add(entry);
            used += size;
            from = from.Next;
        }

        if (used == 0)
        {
            throw new StorageException(
                $"{_disk.Description}/{segment.Path} is corrupt at offset {start}: entry {from} is damaged"
            )
            {
                IsCorrupt = true,
            };
        }

        return used;
    }

    private static int FindEnd(LogSegment segment, LogIndex index, int end) => segment.FindOffset(index.Next) ?? end;
}
