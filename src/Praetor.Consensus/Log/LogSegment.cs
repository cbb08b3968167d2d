using System.Buffers.Binary;
using System.Globalization;

namespace Praetor.Consensus.Log;

/// <summary>
/// One file of the log, named by its first index. It begins with a header: magic "PRAETLOG", first index, the term of
/// the entry before it (both u64, little-endian), a checksum of the header, and the salt of its records (u32, see
/// <see cref="RecordPlace"/>). The records follow.
/// </summary>
internal sealed class LogSegment(string path, LogIndex firstIndex, Term previousTerm, uint salt)
{
    public const int HeadBytes = 32;
    private const string Extension = ".log";

    // Guards _offsets, which the writer and the readers use concurrently.
    private readonly Lock _gate = new();

    // The offset of a damaged entry that a snapshot covers.
    private const int Damaged = -1;

    // Where each entry begins. Segments stay below 2 GiB: they are rolled at 16 MiB and an entry has at most 64 more.
    private readonly List<int> _offsets = [];

    public string Path => path;

    public LogIndex FirstIndex => firstIndex;

    public Term PreviousTerm => previousTerm;

    public uint Salt => salt;

    /// <summary>The last entry; the one before the first if there is none.</summary>
    public LogIndex LastIndex
    {
        get
        {
            lock (_gate)
            {
                return firstIndex.Plus(_offsets.Count - 1L);
            }
        }
    }

    public static string PathFor(string directory, LogIndex firstIndex) =>
        $"{directory}/{firstIndex.Value.ToString("D20", CultureInfo.InvariantCulture)}{Extension}";

    /// <summary>Parses the first index from a file name. Returns null if the file is not a segment.</summary>
    public static LogIndex? ParseFirstIndex(string name) =>
        name.Length == 20 + Extension.Length
        && name.EndsWith(Extension, StringComparison.Ordinal)
        && ulong.TryParse(name.AsSpan(0, 20), NumberStyles.None, CultureInfo.InvariantCulture, out var first)
            ? new LogIndex(first)
            : null;

    public byte[] Head()
    {
        var head = new byte[HeadBytes];
        "PRAETLOG"u8.CopyTo(head);
        BinaryPrimitives.WriteUInt64LittleEndian(head.AsSpan(8), firstIndex.Value);
        BinaryPrimitives.WriteUInt64LittleEndian(head.AsSpan(16), previousTerm.Value);
        BinaryPrimitives.WriteUInt32LittleEndian(head.AsSpan(28), salt);
        BinaryPrimitives.WriteUInt32LittleEndian(head.AsSpan(24), ComputeChecksum(head));
        return head;
    }

    /// <summary>The term before the first entry; null if the bytes do not begin with this segment's header.</summary>
    public static Term? TryReadHead(ReadOnlySpan<byte> bytes, LogIndex firstIndex)
    {
        if (
            bytes.Length < HeadBytes
            || !bytes.StartsWith("PRAETLOG"u8)
            || BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]) != firstIndex.Value
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes[24..]) != ComputeChecksum(bytes)
        )
        {
            return null;
        }

        return new Term(BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]));
    }

    /// <summary>Reads the salt, even if the rest of the header is damaged.</summary>
    public static uint ReadSalt(ReadOnlySpan<byte> bytes) =>
        bytes.Length < HeadBytes ? 0 : BinaryPrimitives.ReadUInt32LittleEndian(bytes[28..]);

    /// <summary>Records the offset of the next entry.</summary>
    public void Add(int offset)
    {
        lock (_gate)
        {
            _offsets.Add(offset);
        }
    }

    /// <summary>Marks the missing entries before an index as damaged.</summary>
    public void SkipTo(LogIndex index)
    {
        while (LastIndex.Next < index)
        {
            Add(Damaged);
        }
    }

    /// <summary>The offset of an entry, or null if the entry is missing or damaged.</summary>
    public int? FindOffset(LogIndex index)
    {
        lock (_gate)
        {
            return
                index >= firstIndex
                && index.Value - firstIndex.Value < (ulong)_offsets.Count
                && _offsets[(int)(index.Value - firstIndex.Value)] is var offset and not Damaged
                ? offset
                : null;
        }
    }

    /// <summary>Forgets an entry and all after it.</summary>
    public void TruncateFrom(LogIndex index)
    {
        lock (_gate)
        {
            var kept = (int)(index.Value - firstIndex.Value);
            _offsets.RemoveRange(kept, _offsets.Count - kept);
        }
    }

    /// <summary>Covers the header except for the checksum itself.</summary>
    private static uint ComputeChecksum(ReadOnlySpan<byte> head) =>
        Checksum.Compute([.. head[..24], .. head[28..HeadBytes]]);
}
