using System.Buffers.Binary;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Recursion;

/// <summary>
/// Passes a recursor's answer on, with its names compressed or in full as <c>disable_compression</c> says, whatever the
/// recursor did. For one thread at a time.
/// </summary>
internal sealed class RecursorAnswer(DnsSettings settings)
{
    private const ushort Truncated = 0x0200;

    private readonly Lazy<NameTable> _names = new(LazyThreadSafetyMode.None);

    /// <summary>
    /// Writes the answer; gives its length. One that cannot be read to its end is passed on as it came.
    /// </summary>
    /// <param name="reply">A message that <see cref="ReplyMessage.Answers"/> the client's question.</param>
    /// <param name="sizeMax">The most bytes that the client takes.</param>
    /// <param name="buffer">Where it goes; at least as long as the reply.</param>
    public int Write(ReadOnlySpan<byte> reply, int sizeMax, Span<byte> buffer)
    {
        if (ReplyMessage.Whole(reply) is not { } records)
        {
            return Copy(reply, buffer);
        }

        var head = reply[..ReplyMessage.EndOfQuestion(reply)];
        var writer = new MessageWriter(
            buffer[..Math.Min(buffer.Length, Math.Max(sizeMax, reply.Length))],
            NamesOfMessage()
        );
        writer.Bytes(head[..QueryMessage.HeaderLength]);
        writer.Name(head[QueryMessage.HeaderLength..^4]);
        writer.Bytes(head[^4..]);
        foreach (var record in records)
        {
            record.Write(ref writer, asked: default);
        }

        return !writer.IsOverflown ? writer.Length
            : settings.DisableCompression ? WriteTruncated(head, buffer)
            : Copy(reply, buffer);
    }

    private NameTable? NamesOfMessage()
    {
        var names = settings.DisableCompression ? null : _names.Value;
        names?.Begin();
        return names;
    }

    /// <summary>No records, and the flag on which the client asks again over TCP (RFC 2181 section 9).</summary>
    private static int WriteTruncated(ReadOnlySpan<byte> head, Span<byte> buffer)
    {
        head.CopyTo(buffer);
        BinaryPrimitives.WriteUInt16BigEndian(
            buffer[2..],
            (ushort)(BinaryPrimitives.ReadUInt16BigEndian(head[2..]) | Truncated)
        );
        buffer[6..QueryMessage.HeaderLength].Clear();
        return head.Length;
    }

    private static int Copy(ReadOnlySpan<byte> reply, Span<byte> buffer)
    {
        reply.CopyTo(buffer);
        return reply.Length;
    }
}
