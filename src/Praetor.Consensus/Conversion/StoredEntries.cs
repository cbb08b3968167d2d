using Praetor.Consensus.Log;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Conversion;

/// <summary>Decodes the entries of Consul's two stores. A time in an unknown form becomes the zero time.</summary>
internal static class StoredEntries
{
    /// <summary>
    /// Unlike <see cref="LogEntryCodec"/>, this rejects unknown and missing fields, because BoltDB has no checksum that
    /// would reveal a damaged field name.
    /// </summary>
    public static LogEntry DecodeBolt(ReadOnlySpan<byte> bytes)
    {
        var reader = new MsgPackReader(bytes);
        ulong? index = null;
        ulong? term = null;
        ulong? type = null;
        byte[]? data = null;
        byte[]? extensions = null;
        var time = GoTime.Zero;
        for (var fields = reader.EnterMap(); fields > 0; fields--)
        {
            switch (reader.ReadString())
            {
                case "AppendedAt" when reader.Unread is [0xa0 + GoTime.Size, ..]:
                    time = DecodeTime(reader.ReadRaw());
                    break;
                case "AppendedAt":
                    reader.Skip();
                    break;
                case "Data":
                    data = reader.ReadBytes() ?? [];
                    break;
                case "Extensions":
                    extensions = reader.ReadBytes();
                    break;
                case "Index":
                    index = reader.ReadUInt64();
                    break;
                case "Term":
                    term = reader.ReadUInt64();
                    break;
                case "Type":
                    type = reader.ReadUInt64();
                    break;
                default:
                    throw new InvalidDataException("a log entry has an unknown field");
            }
        }

        if (index is null || term is null || type is null || data is null || !reader.IsAtEnd)
        {
            throw new InvalidDataException("a log entry lacks a field, or has additional bytes");
        }

        return new LogEntry
        {
            Index = new LogIndex(index.Value),
            Term = new Term(term.Value),
            Type = (LogEntryType)byte.CreateSaturating(type.Value),
            Data = data,
            Extensions = extensions,
            AppendedAt = time,
        };
    }

    public static LogEntry DecodeWal(ReadOnlyMemory<byte> bytes) =>
        new()
        {
            Index = new LogIndex(TakeVarint(ref bytes)),
            Term = new Term(TakeVarint(ref bytes)),
            Type = (LogEntryType)byte.CreateSaturating(TakeVarint(ref bytes)),
            Data = TakeBytes(ref bytes),
            Extensions = TakeBytes(ref bytes),
            AppendedAt = bytes.Length is GoTime.Size or GoTime.Size + 1
                ? DecodeTime(bytes.Span)
                : throw new InvalidDataException("a log entry does not end with its time"),
        };

    private static GoTime DecodeTime(ReadOnlySpan<byte> bytes) =>
        GoTime.TryRead(bytes, out var time) ? time : GoTime.Zero;

    private static ulong TakeVarint(ref ReadOnlyMemory<byte> bytes)
    {
        var value = 0UL;
        for (var shift = 0; shift < 63 && !bytes.IsEmpty; shift += 7)
        {
            var single = bytes.Span[0];
            bytes = bytes[1..];
            value |= (ulong)(single & 0x7f) << shift;
            if (single < 0x80)
            {
                return value;
            }
        }

        throw new InvalidDataException("a log entry has an invalid number");
    }

    private static ReadOnlyMemory<byte> TakeBytes(ref ReadOnlyMemory<byte> bytes)
    {
        var length = TakeVarint(ref bytes);
        if (length > (ulong)bytes.Length)
        {
            throw new InvalidDataException("a log entry is incomplete");
        }

        var taken = bytes[..(int)length];
        bytes = bytes[(int)length..];
        return taken;
    }
}
