using System.Buffers;
using Praetor.Consensus.Log;

namespace Praetor.TestKit.Storage;

/// <summary>Changes the last entry of a Raft log on a simulated disk, without the knowledge of its server.</summary>
public static class LogTampering
{
    /// <summary>Changes one byte of the entry's data.</summary>
    /// <param name="disk">The server's disk.</param>
    /// <param name="staysValid">
    /// Whether the record gets a matching checksum, as if the entry had been changed before it was written.
    /// </param>
    public static void ChangeLastEntry(SimDisk disk, bool staysValid)
    {
        using var file = disk.OpenAppend($"raft/log/{disk.List("raft/log")[^1]}");
        var bytes = new byte[file.Length];
        file.ReadAt(0, bytes);
        var place = new RecordPlace(LogSegment.ReadSalt(bytes), bytes.AsSpan().LastIndexOf(LogRecord.Magic));
        var entry =
            LogRecord.TryRead(bytes.AsSpan(place.Offset), place, out var size, out var synced)
            ?? throw new InvalidOperationException("The log does not end with an entry.");
        if (!staysValid)
        {
            disk.Corrupt(file.Path, place.Offset + size - 1);
            return;
        }

        var (data, record) = (entry.Data.ToArray(), new ArrayBufferWriter<byte>());
        data[^1] ^= 1;
        LogRecord.Write(entry with { Data = data }, place, synced, record);
        file.Truncate(place.Offset);
        file.Append(record.WrittenSpan);
    }
}
