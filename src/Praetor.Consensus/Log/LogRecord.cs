using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Log;

/// <summary>
/// An entry as a segment holds it. Little-endian:
/// <code>
///  0  magic "PREC"            4
///  4  checksum of all behind  4   (CRC-32C, bound to the record's place: see <see cref="RecordPlace"/>)
///  8  bytes behind the head   4   (extensions and data)
/// 12  bytes of extensions     4
/// 16  index                   8
/// 24  term                    8
/// 32  synced                  8   (how much of the segment was durable when this was written)
/// 40  type                    1
/// 41  appended at            15   (Go's binary time)
/// 56  extensions, then data
/// </code>
/// </summary>
/// <remarks>
/// <c>synced</c> distinguishes a torn write from corruption. If a later record proves that the damaged bytes were
/// already durable, acknowledged entries are lost.
/// </remarks>
internal static class LogRecord
{
    public const int HeadBytes = 56;

    public static ReadOnlySpan<byte> Magic => "PREC"u8;

    public static int ComputeSize(LogEntry entry) => HeadBytes + entry.Extensions.Length + entry.Data.Length;

    public static void Write(LogEntry entry, RecordPlace place, long synced, ArrayBufferWriter<byte> output)
    {
        var size = ComputeSize(entry);
        var record = output.GetSpan(size)[..size];
        Magic.CopyTo(record);
        BinaryPrimitives.WriteInt32LittleEndian(record[8..], size - HeadBytes);
        BinaryPrimitives.WriteInt32LittleEndian(record[12..], entry.Extensions.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(record[16..], entry.Index.Value);
        BinaryPrimitives.WriteUInt64LittleEndian(record[24..], entry.Term.Value);
        BinaryPrimitives.WriteInt64LittleEndian(record[32..], synced);
        record[40] = (byte)entry.Type;
        entry.AppendedAt.WriteTo(record[41..]);
        entry.Extensions.Span.CopyTo(record[HeadBytes..]);
        entry.Data.Span.CopyTo(record[(HeadBytes + entry.Extensions.Length)..]);
        BinaryPrimitives.WriteUInt32LittleEndian(record[4..], place.ComputeChecksum(record[8..]));
        output.Advance(size);
    }

    /// <summary>Reads the record at the start of some bytes.</summary>
    /// <returns>
    /// The entry, or null if the bytes do not begin with a complete, valid record that was written at this place.
    /// </returns>
    public static LogEntry? TryRead(ReadOnlySpan<byte> bytes, RecordPlace place, out int size, out long synced)
    {
        (size, synced) = (0, 0);
        if (bytes.Length < HeadBytes || !bytes.StartsWith(Magic))
        {
            return null;
        }

        var behind = BinaryPrimitives.ReadInt32LittleEndian(bytes[8..]);
        var extensions = BinaryPrimitives.ReadInt32LittleEndian(bytes[12..]);
        if (behind < 0 || behind > bytes.Length - HeadBytes || extensions < 0 || extensions > behind)
        {
            return null;
        }

        var record = bytes[..(HeadBytes + behind)];
        if (
            BinaryPrimitives.ReadUInt32LittleEndian(record[4..]) != place.ComputeChecksum(record[8..])
            || !GoTime.TryRead(record.Slice(41, GoTime.Size), out var appendedAt)
        )
        {
            return null;
        }

        size = record.Length;
        synced = BinaryPrimitives.ReadInt64LittleEndian(record[32..]);
        return new LogEntry
        {
            Index = new LogIndex(BinaryPrimitives.ReadUInt64LittleEndian(record[16..])),
            Term = new Term(BinaryPrimitives.ReadUInt64LittleEndian(record[24..])),
            Type = (LogEntryType)record[40],
            AppendedAt = appendedAt,
            Extensions = record.Slice(HeadBytes, extensions).ToArray(),
            Data = record[(HeadBytes + extensions)..].ToArray(),
        };
    }
}

/// <summary>
/// The position of a record: its offset, and its segment's salt, a random number that clients never see. Both are part
/// of the record's checksum. A stored value may contain a forged or copied log record, and the checksum keeps recovery
/// from mistaking that value for a real record.
/// </summary>
/// <param name="Salt">The salt in the segment's header.</param>
/// <param name="Offset">In bytes from the start of the segment.</param>
internal readonly record struct RecordPlace(uint Salt, int Offset)
{
    public uint ComputeChecksum(ReadOnlySpan<byte> bytes) => Checksum.Compute(bytes) ^ Mask;

    private uint Mask
    {
        get
        {
            Span<byte> place = stackalloc byte[8];
            BinaryPrimitives.WriteUInt32LittleEndian(place, Salt);
            BinaryPrimitives.WriteInt32LittleEndian(place[4..], Offset);
            return Checksum.Compute(place);
        }
    }
}

/// <summary>CRC-32C (Castagnoli), which has hardware support.</summary>
internal static class Checksum
{
    public static uint Compute(ReadOnlySpan<byte> bytes)
    {
        var crc = uint.MaxValue;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        }

        foreach (var single in bytes)
        {
            crc = BitOperations.Crc32C(crc, single);
        }

        return ~crc;
    }
}
