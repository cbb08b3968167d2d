using System.Numerics;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// A checksum of consecutive entries as they are on the disk. It is equal on all servers that have these entries.
/// </summary>
internal static class RangeChecksum
{
    private const int ReadBytesMax = 1 << 20;

    /// <summary>Null if the log does not have all entries of the range.</summary>
    /// <exception cref="StorageException">The disk fails, or an entry is damaged.</exception>
    public static uint? Compute(SegmentedLog log, (LogIndex First, LogIndex Last) range)
    {
        var (checksum, next) = (uint.MaxValue, range.First);
        while (next <= range.Last)
        {
            if (log.Read(next, range.Last, ReadBytesMax) is not { } entries)
            {
                return null;
            }

            (checksum, next) = (entries.Aggregate(checksum, Add), entries[^1].Index.Next);
        }

        return checksum;
    }

    private static uint Add(uint checksum, LogEntry entry)
    {
        // Each server that bootstraps writes the first entry itself, with the members in its own order.
        if (entry.Index.Value == 1)
        {
            return checksum;
        }

        checksum = BitOperations.Crc32C(checksum, entry.Term.Value);
        checksum = BitOperations.Crc32C(checksum, (byte)entry.Type);
        checksum = BitOperations.Crc32C(checksum, Checksum.Compute(entry.Extensions.Span));
        return BitOperations.Crc32C(checksum, Checksum.Compute(entry.Data.Span));
    }
}
