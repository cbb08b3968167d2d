using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>Where recovery cuts the log: everything after that offset is deleted, later segments included.</summary>
/// <param name="Path">The segment's path, relative to the disk's root.</param>
/// <param name="Offset">In bytes. Zero deletes the whole segment.</param>
/// <param name="Bytes">How many bytes the segment has from the offset on, without the zeros of reserved space.</param>
internal sealed record CutTail(string Path, long Offset, long Bytes);

/// <summary>
/// Durable entries in the middle of the log that cannot be read. A gap is harmless if a snapshot covers it.
/// </summary>
/// <param name="First">The first unreadable entry.</param>
/// <param name="Last">
/// The last unreadable entry, or the index before <paramref name="First"/> if no entry is missing.
/// </param>
/// <param name="Cut">Where to truncate the log to remove the gap and all later entries.</param>
/// <param name="Reason">What is wrong, with file and offset.</param>
internal sealed record LogGap(LogIndex First, LogIndex Last, CutTail Cut, string Reason);

/// <summary>What recovery finds in the segments: the files, and what the core must know of their entries.</summary>
internal sealed record RecoveredSegments
{
    /// <summary>In the order of their indexes; the last is the one to append to.</summary>
    public List<LogSegment> Segments { get; } = [];

    /// <summary>The first entry of the unbroken run that ends with <see cref="Last"/>.</summary>
    public LogIndex First { get; set; } = new(1);

    /// <summary>The last entry; the one before <see cref="First"/> if there is none.</summary>
    public LogIndex Last { get; set; }

    /// <summary>The term of the entry before <see cref="First"/>; null where that entry is damaged.</summary>
    public Term? PreviousTerm { get; set; }

    /// <summary>The first index of each term in the run.</summary>
    public List<(LogIndex First, Term Term)> Terms { get; } = [];

    /// <summary>Configuration entries of the run, still encoded.</summary>
    public List<LogEntry> Configurations { get; } = [];

    /// <summary>
    /// The newest configuration entry that can be read, also where it lies before a gap; null if there is none.
    /// </summary>
    public LogEntry? NewestConfiguration { get; set; }

    /// <summary>
    /// The damaged end of a segment. It is kept until the next segment shows which entries are missing.
    /// </summary>
    public (string Path, int Offset, int Length)? Unread { get; set; }

    /// <summary>What is missing between the first segment and the run, ascending.</summary>
    public List<LogGap> Gaps { get; } = [];

    /// <summary>A torn write, which was never acknowledged. Null if the log ends with a complete record.</summary>
    public CutTail? Torn { get; set; }
}

/// <summary>
/// Reads the whole log at startup without changing it, and distinguishes corruption from torn writes.
/// </summary>
/// <remarks>
/// 1. A segment is created only when the previous one is fully durable. Damage in any segment but the last is therefore
///    a gap.
/// 2. In the last segment, damage is a gap if a later record shows that the bytes were durable. Otherwise it is a torn
///    write, which was never acknowledged.
/// 3. A damaged header does not locate the next record, so recovery scans for it. A stored value cannot be mistaken for
///    a record (see <see cref="RecordPlace"/>). A segment whose header is missing or zeroed is not scanned, because a
///    client can forge records for the salt zero.
/// </remarks>
internal static class SegmentRecovery
{
    /// <exception cref="StorageException">The disk fails.</exception>
    public static RecoveredSegments Read(IDisk disk, string directory)
    {
        var found = new RecoveredSegments();
        var firsts = disk.List(directory).Select(LogSegment.ParseFirstIndex).OfType<LogIndex>().ToList();
        for (var at = 0; at < firsts.Count; at++)
        {
            var path = LogSegment.PathFor(directory, firsts[at]);
            using var file = disk.OpenRead(path);
            var bytes = new byte[file.Length];
            Array.Resize(ref bytes, file.ReadAt(0, bytes));
            new SegmentReader(disk, path, firsts[at], bytes, isLast: at == firsts.Count - 1, found).Read();
        }

        return found;
    }

    /// <summary>Truncates the log durably. It starts with the newest file, so that a crash leaves no gap.</summary>
    public static async ValueTask CutAsync(IDisk disk, string directory, CutTail cut)
    {
        foreach (var name in disk.List(directory).Where(name => LogSegment.ParseFirstIndex(name) is not null).Reverse())
        {
            var path = $"{directory}/{name}";
            if (string.CompareOrdinal(path, cut.Path) < 0)
            {
                break;
            }

            if (path == cut.Path && cut.Offset > 0)
            {
                using var file = disk.OpenAppend(path);
                file.Truncate(cut.Offset);
                await file.SyncAsync();
            }
            else
            {
                disk.Delete(path);
                disk.SyncDirectory(directory);
            }
        }
    }
}

/// <summary>Reads one segment, and adds its entries to the result of the earlier segments.</summary>
internal sealed class SegmentReader(
    IDisk disk,
    string path,
    LogIndex first,
    byte[] bytes,
    bool isLast,
    RecoveredSegments found
)
{
    private readonly uint _salt = LogSegment.ReadSalt(bytes);

    public void Read()
    {
        var previousTerm = LogSegment.TryReadHead(bytes, first);
        if (previousTerm is null && isLast && !WasDurable(0))
        {
            // Treat the segment as if it had never been created.
            found.Torn = new CutTail(path, 0, bytes.Length);
            return;
        }

        if (previousTerm is null)
        {
            AddGap(first, 0, "the segment's header is damaged");
        }
        else if (found.Segments.Count == 0)
        {
            Begin(first, previousTerm);
        }
        else if (first != found.Last.Next)
        {
            AddGap(first, 0, $"the log continues with entry {first} after entry {found.Last}");
        }

        previousTerm ??= found.Terms.LastOrDefault().Term;
        var segment = new LogSegment(path, first, previousTerm.Value, _salt);
        found.Segments.Add(segment);
        ReadRecords(segment);
    }

    private void ReadRecords(LogSegment segment)
    {
        var offset = LogSegment.HeadBytes;
        while (offset < bytes.Length)
        {
            if (TryRead(offset, out var size, out _) is { } entry && entry.Index == found.Last.Next)
            {
                segment.Add(offset);
                Add(entry);
                offset += size;
            }
            else if (isLast && !WasDurable(offset))
            {
                found.Torn = new CutTail(path, offset, bytes.AsSpan(offset).TrimEnd((byte)0).Length);
                return;
            }
            else if (
                RecordsBehind(offset).FirstOrDefault() is { Index: var next, Offset: var nextOffset }
                && nextOffset > 0
            )
            {
                AddGap(next, offset, "a record is damaged");
                segment.SkipTo(next);
                offset = nextOffset;
            }
            else
            {
                found.Unread = (path, offset, bytes.Length); // The next segment shows which entries are missing.
                return;
            }
        }
    }

    private void Add(LogEntry entry)
    {
        found.Last = entry.Index;
        if (found.Terms.Count == 0 || found.Terms[^1].Term != entry.Term)
        {
            found.Terms.Add((entry.Index, entry.Term));
        }

        if (entry.Type == LogEntryType.Configuration)
        {
            found.Configurations.Add(entry);
            found.NewestConfiguration = entry;
        }
    }

    /// <summary>Records a gap. If entries are missing, it starts a new run at the next readable entry.</summary>
    private void AddGap(LogIndex next, int damagedAt, string what)
    {
        var (from, offset, length) = found.Unread ?? (path, damagedAt, bytes.Length);
        var cut = new CutTail(from, offset, length - offset);
        var reason = $"{disk.Description}/{from} is corrupt at offset {offset}: {what}";
        found.Unread = null;

        // If two segments overlap, the entries that both contain cannot be trusted.
        var (gapFirst, gapLast) = next > found.Last ? (found.Last.Next, next.Previous) : (next, found.Last);
        found.Gaps.Add(new LogGap(gapFirst, gapLast, cut, reason));
        if (found.Segments.Count == 0 || next != found.Last.Next)
        {
            // If no entry is missing, the run continues. No snapshot needs to cover its terms and configurations.
            Begin(next, null);
        }
    }

    private void Begin(LogIndex next, Term? previousTerm)
    {
        (found.First, found.Last, found.PreviousTerm) = (next, next.Previous, previousTerm);
        found.Terms.Clear();
        found.Configurations.Clear();
    }

    /// <summary>
    /// Whether a later record proves that what is at an offset was durable before that record was written.
    /// </summary>
    private bool WasDurable(int offset) => RecordsBehind(offset).Any(record => record.Synced > offset);

    private IEnumerable<(int Offset, LogIndex Index, long Synced)> RecordsBehind(int offset)
    {
        for (var from = offset + 1; _salt != 0 && from < bytes.Length; )
        {
            var next = bytes.AsSpan(from).IndexOf(LogRecord.Magic);
            if (next < 0)
            {
                yield break;
            }

            from += next;
            if (TryRead(from, out var size, out var synced) is { } entry && entry.Index > found.Last)
            {
                yield return (from, entry.Index, synced);
                from += size;
            }
            else
            {
                from++;
            }
        }
    }

    private LogEntry? TryRead(int offset, out int size, out long synced) =>
        LogRecord.TryRead(bytes.AsSpan(offset), new RecordPlace(_salt, offset), out size, out synced);
}
