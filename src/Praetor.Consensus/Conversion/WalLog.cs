using System.Text.Json;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using static System.FormattableString;

namespace Praetor.Consensus.Conversion;

/// <summary>
/// Reads the segments that Consul's write-ahead log (WAL) lists. Deleted entries stay in their files with valid
/// checksums, so only the list says which entries belong to the log.
/// </summary>
internal sealed class WalLog(IDisk disk, string directory, byte[] segmentList)
{
    public IEnumerable<LogEntry> ReadAfter(LogIndex snapshot)
    {
        var segments = ParseList();
        if (segments.Count == 0 || segments.FindIndex(static it => it.Last is null) != segments.Count - 1)
        {
            throw new InvalidDataException($"the segment list in {directory} does not end with its only open segment");
        }

        var last = snapshot;
        foreach (var segment in segments.Where(it => it.Last is null || it.Last > snapshot))
        {
            // This also finds a gap before an empty segment, which no entry would reveal.
            if (segment.First > last.Next)
            {
                throw new InvalidDataException($"the log lacks entry {last.Next}, and no snapshot covers that entry");
            }

            foreach (var entry in ReadSegment(segment).Where(it => it.Index > snapshot))
            {
                last = entry.Index;
                yield return entry;
            }
        }
    }

    private List<Segment> ParseList()
    {
        try
        {
            using var json = JsonDocument.Parse(segmentList);
            return [.. json.RootElement.GetProperty("Segments").EnumerateArray().Select(ParseSegment)];
        }
        catch (Exception malformed)
            when (malformed is JsonException or InvalidOperationException or KeyNotFoundException or FormatException)
        {
            throw new InvalidDataException(
                $"the segment list in {directory} is invalid: {malformed.Message}",
                malformed
            );
        }
    }

    private static Segment ParseSegment(JsonElement json)
    {
        if (GetNumber("Codec") != 1)
        {
            throw new FormatException("a segment has an unknown codec");
        }

        var isOpen = json.GetProperty("SealTime").GetString() == "0001-01-01T00:00:00Z";
        return new Segment(
            Base: new LogIndex(GetNumber("BaseIndex")),
            Id: GetNumber("ID"),
            First: new LogIndex(GetNumber("MinIndex")),
            Last: isOpen ? null : new LogIndex(GetNumber("MaxIndex")),
            PreallocatedBytes: isOpen ? json.GetProperty("SizeLimit").GetInt64() : 0
        );

        ulong GetNumber(string name) => json.GetProperty(name).GetUInt64();
    }

    private IEnumerable<LogEntry> ReadSegment(Segment segment)
    {
        var path = Invariant($"{directory}/{segment.Base.Value:D20}-{segment.Id:x16}.wal");
        if (segment.Last is null && segment.First == segment.Base && !disk.FileExists(path))
        {
            yield break; // Consul lists a new segment before it creates the file.
        }

        using var file = disk.OpenRead(path);
        var next = segment.Base;
        foreach (var payload in new WalSegment(file, segment.PreallocatedBytes).ReadPayloads(segment.Base, segment.Id))
        {
            var entry = StoredEntries.DecodeWal(payload);
            if (entry.Index != next)
            {
                throw new InvalidDataException($"{path} has entry {entry.Index} in the place of entry {next}");
            }

            if (next >= segment.First && (segment.Last is null || next <= segment.Last))
            {
                yield return entry;
            }

            next = next.Next;
        }

        if (next <= segment.Last || next < segment.First)
        {
            throw new InvalidDataException($"{path} is damaged: entry {next} is missing");
        }
    }

    /// <summary>
    /// The file begins at <c>Base</c>, and the log at <c>First</c>. The open segment has no <c>Last</c>, so only its
    /// preallocated size can show that its end is missing.
    /// </summary>
    private sealed record Segment(LogIndex Base, ulong Id, LogIndex First, LogIndex? Last, long PreallocatedBytes);
}
