using System.Buffers.Binary;

namespace Praetor.Dns.Messages;

/// <summary>Parses the untrusted responses of other DNS servers.</summary>
internal static class ReplyMessage
{
    private const ushort ResponseFlag = 0x8000;
    private const ushort CodeMask = 0x000F;
    private const int RecordHeadLength = 10;

    public static ResponseCode ReadCode(ReadOnlySpan<byte> message) =>
        (ResponseCode)(BinaryPrimitives.ReadUInt16BigEndian(message[2..]) & CodeMask);

    /// <summary>Whether a message is the response to a query: it has the same ID and question, ignoring case.</summary>
    /// <param name="message">The received message.</param>
    /// <param name="question">A query that is known to be well-formed.</param>
    public static bool Answers(ReadOnlySpan<byte> message, ReadOnlySpan<byte> question)
    {
        var asked = question[QueryMessage.HeaderLength..];
        var length = DnsName.Measure(asked) + 4;
        return message.Length >= QueryMessage.HeaderLength + length
            && message[..2].SequenceEqual(question[..2])
            && (BinaryPrimitives.ReadUInt16BigEndian(message[2..]) & ResponseFlag) != 0
            && BinaryPrimitives.ReadUInt16BigEndian(message[4..]) == 1
            && DnsName.AreSame(message.Slice(QueryMessage.HeaderLength, length), asked[..length]);
    }

    /// <summary>Whether a message has the query's ID and reports a failure without repeating the question.</summary>
    public static bool IsErrorWithoutQuestion(ReadOnlySpan<byte> message, ReadOnlySpan<byte> question) =>
        message.Length >= QueryMessage.HeaderLength
        && message[..2].SequenceEqual(question[..2])
        && (BinaryPrimitives.ReadUInt16BigEndian(message[2..]) & ResponseFlag) != 0
        && BinaryPrimitives.ReadUInt16BigEndian(message[4..]) == 0
        && ReadCode(message) is not (ResponseCode.NoError or ResponseCode.NameError);

    /// <summary>Where the records begin.</summary>
    /// <param name="message">A message that <see cref="Answers"/> a question.</param>
    public static int FindQuestionEnd(ReadOnlySpan<byte> message) =>
        QueryMessage.HeaderLength + DnsName.Measure(message[QueryMessage.HeaderLength..]) + 4;

    /// <summary>The records of the answer section, up to the first that cannot be read.</summary>
    /// <param name="message">A message that <see cref="Answers"/> a question.</param>
    public static IReadOnlyList<Record> AnswerSection(ReadOnlySpan<byte> message) =>
        Read(message, BinaryPrimitives.ReadUInt16BigEndian(message[6..]));

    /// <summary>The records of all sections, up to the first that cannot be read.</summary>
    /// <param name="message">A message that <see cref="Answers"/> a question.</param>
    public static IReadOnlyList<Record> All(ReadOnlySpan<byte> message) => Read(message, CountRecords(message));

    /// <summary>The records of all sections; null if one cannot be read.</summary>
    /// <param name="message">A message that <see cref="Answers"/> a question.</param>
    public static IReadOnlyList<Record>? Whole(ReadOnlySpan<byte> message) =>
        All(message) is var records && records.Count == CountRecords(message) ? records : null;

    private static int CountRecords(ReadOnlySpan<byte> message) =>
        BinaryPrimitives.ReadUInt16BigEndian(message[6..])
        + BinaryPrimitives.ReadUInt16BigEndian(message[8..])
        + BinaryPrimitives.ReadUInt16BigEndian(message[10..]);

    private static List<Record> Read(ReadOnlySpan<byte> message, int count)
    {
        var records = new List<Record>();
        var position = FindQuestionEnd(message);
        while (records.Count < count && ReadRecord(message, ref position) is { } record)
        {
            records.Add(record);
        }

        return records;
    }

    /// <summary>Reads a record, expands its names and advances the position. Returns null if it is malformed.</summary>
    private static Record? ReadRecord(ReadOnlySpan<byte> message, ref int position)
    {
        if (ReadName(message, ref position) is not { } owner || message.Length - position < RecordHeadLength)
        {
            return null;
        }

        var head = message[position..];
        var type = (RecordType)BinaryPrimitives.ReadUInt16BigEndian(head);
        var (start, length) = (position + RecordHeadLength, (int)BinaryPrimitives.ReadUInt16BigEndian(head[8..]));
        var (front, names) = GetLayout(type, length);
        position = start + length;
        if (position > message.Length || front > length || (names == 0 && front != length))
        {
            return null;
        }

        var at = start + front;
        var first = names > 0 ? ReadName(message[..position], ref at) : null;
        var second = names > 1 && first is not null ? ReadName(message[..position], ref at) : null;
        if ((names > 0 && first is null) || (names > 1 && second is null))
        {
            return null;
        }

        var ttl = BinaryPrimitives.ReadUInt32BigEndian(head[4..]);
        var tail = at < position ? message[at..position].ToArray() : null;
        return new Record(type, ttl, owner, message.Slice(start, front).ToArray(), first, second, tail)
        {
            Class = BinaryPrimitives.ReadUInt16BigEndian(head[2..]),
        };
    }

    /// <summary>
    /// How many bytes of a type's data come before its names, and how many names follow that may be compressed (RFC
    /// 3597 section 4).
    /// </summary>
    private static (int Front, int Names) GetLayout(RecordType type, int length) =>
        (ushort)type switch
        {
            (ushort)RecordType.A => (4, 0),
            (ushort)RecordType.Aaaa => (16, 0),
            // NS, MD, MF, CNAME, MB, MG, MR, PTR, DNAME.
            2 or 3 or 4 or 5 or 7 or 8 or 9 or 12 or 39 => (0, 1),
            // SOA, MINFO, RP.
            6 or 14 or 17 => (0, 2),
            // MX, AFSDB, RT, KX.
            15 or 18 or 21 or 36 => (2, 1),
            (ushort)RecordType.Srv => (6, 1),
            _ => (length, 0),
        };

    /// <summary>Reads and expands a name, and advances the position. Returns null if the name is malformed.</summary>
    private static byte[]? ReadName(ReadOnlySpan<byte> message, ref int position)
    {
        Span<byte> name = stackalloc byte[DnsName.LengthMax];
        var length = 0;
        var (at, before) = (position, position);
        var pointers = 0;
        while (at < message.Length)
        {
            var label = message[at];
            if (label >= 0xC0)
            {
                // To prevent loops, each pointer must lead further back. The number of pointers is limited too.
                var target = at + 1 < message.Length ? ((label & 0x3F) << 8) | message[at + 1] : before;
                if (target >= before || pointers == DnsName.LengthMax / 2)
                {
                    return null;
                }

                position = pointers > 0 ? position : at + 2;
                pointers++;
                (at, before) = (target, target);
                continue;
            }

            if (label > DnsName.LabelLengthMax || at + label >= message.Length || length + label + 1 > name.Length)
            {
                return null;
            }

            message.Slice(at, label + 1).CopyTo(name[length..]);
            length += label + 1;
            at += label + 1;
            if (label == 0)
            {
                position = pointers > 0 ? position : at;
                return name[..length].ToArray();
            }
        }

        return null;
    }
}
