using System.Buffers;
using System.Buffers.Binary;
using Google.Protobuf;
using Grpc.Core;
using Praetor.Foundation;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Streams replies whose bytes the service already holds and has charged to a budget. The gRPC library would copy each
/// whole reply, and the call would fail if the copy exceeded the reply budget. This class copies one slice at a time,
/// so a large reply is never rejected.
/// </summary>
/// <param name="library">Sends the small replies.</param>
/// <param name="call">The call that receives the replies.</param>
/// <param name="encode">Lazily encodes a reply in pieces of any length.</param>
public sealed class SlicedReplies<T>(
    IServerStreamWriter<T> library,
    ServerCallContext call,
    Func<T, IEnumerable<ReadOnlyMemory<byte>>> encode
) : IServerStreamWriter<T>
    where T : IMessage
{
    public WriteOptions? WriteOptions
    {
        get => library.WriteOptions;
        set => library.WriteOptions = value;
    }

    public Task WriteAsync(T message) => WriteAsync(message, call.CancellationToken);

    /// <summary>Waits without a time limit while the client does not read. Cancelling resets the stream.</summary>
    public Task WriteAsync(T message, CancellationToken cancellationToken) =>
        message.CalculateSize() is > ReplyWriter.SliceLength and var length
            ? WriteLargeAsync(encode(message), length, cancellationToken)
            : library.WriteAsync(message, cancellationToken);

    private async Task WriteLargeAsync(
        IEnumerable<ReadOnlyMemory<byte>> pieces,
        int length,
        CancellationToken cancellationToken
    )
    {
        var http = call.GetHttpContext();
        await using var reset = cancellationToken.Register(http.Abort);
        await http.Response.StartAsync(cancellationToken);
        var body = http.Response.BodyWriter;
        body.Write(EncodePrefix(length));
        foreach (var piece in pieces)
        {
            length -= piece.Length;
            for (var rest = piece; !rest.IsEmpty; )
            {
                var count = (int)Math.Min(rest.Length, ReplyWriter.SliceLength - body.UnflushedBytes);
                body.Write(rest.Span[..count]);
                rest = rest[count..];
                if (body.UnflushedBytes == ReplyWriter.SliceLength)
                {
                    await body.FlushAsync(cancellationToken);
                    call.CancellationToken.ThrowIfCancellationRequested();
                }
            }
        }

        Invariant.Check(length == 0, "The pieces of a reply have the length of its encoding.");
        await body.FlushAsync(cancellationToken);
    }

    /// <summary>
    /// "Not compressed" and the length: https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md,
    /// Length-Prefixed-Message.
    /// </summary>
    private static byte[] EncodePrefix(int length)
    {
        var prefix = new byte[1 + sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(prefix.AsSpan(1), length);
        return prefix;
    }
}
