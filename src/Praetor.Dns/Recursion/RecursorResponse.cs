using System.Buffers.Binary;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Recursion;

/// <summary>
/// Encodes a recursor's response again, so that it follows <c>disable_compression</c>. Not thread-safe.
/// </summary>
internal sealed class RecursorResponse(DnsSettings settings)
{
    private const ushort Truncated = 0x0200;

    private readonly Lazy<NameTable> _names = new(LazyThreadSafetyMode.None);

    /// <summary>
    /// Writes the response and returns its length. A response that cannot be parsed is copied unchanged.
    /// </summary>
    /// <param name="reply">A message that <see cref="ReplyMessage.Answers"/> the client's question.</param>
    /// <param name="sizeMax">The client's size limit in bytes.</param>
    /// <param name="buffer">Receives the response. It must be at least as long as the reply.</param>
    public int Write(ReadOnlySpan<byte> reply, int sizeMax, Span<byte> buffer)
    {
        if (ReplyMessage.Whole(reply) is not { } records)
        {
            return Copy(reply, buffer);
        }

        var head = reply[..ReplyMessage.FindQuestionEnd(reply)];
        var writer = new MessageWriter(
            buffer[..Math.Min(buffer.Length, Math.Max(sizeMax, reply.Length))],
            BeginNameTable()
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

    private NameTable? BeginNameTable()
    {
        var names = settings.DisableCompression ? null : _names.Value;
        names?.Begin();
        return names;
    }

    /// <summary>
    /// Writes a response with no records and the TC flag, so that the client retries over TCP (RFC 2181 section 9).
    /// </summary>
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
