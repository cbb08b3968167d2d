using System.Buffers.Binary;
using Praetor.Proxy.Upstreams.Http2;

namespace Praetor.Proxy.Tests.Loopback;

/// <summary>A frame that an <see cref="Http2Peer"/> has received.</summary>
/// <param name="Headers">The decoded headers of a HEADERS frame, such as <c>x-a: 1</c>.</param>
internal sealed record ReceivedFrame(
    FrameType Type,
    int StreamId,
    bool EndsStream,
    byte[] Payload,
    List<string> Headers
);

/// <summary>A client or an application that exchanges single HTTP/2 frames with the proxy. It never grants credit.</summary>
internal sealed class Http2Peer(Stream stream)
{
    private static readonly byte[] Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8.ToArray();

    private readonly HpackDecoder _decoder = new();

    public static async Task<Http2Peer> StartClientAsync(Stream stream)
    {
        var peer = new Http2Peer(stream);
        await stream.WriteAsync(Preface).AsTask().WithinDeadline("the preface to be sent");
        await peer.SendAsync(FrameType.Settings, 0, []);
        await peer.ReadAsync(static it => it.Type == FrameType.Settings);
        await peer.SendAsync(FrameType.Settings, 0, [], FrameFlags.Acknowledgment);
        return peer;
    }

    public static async Task<Http2Peer> StartServerAsync(Stream stream)
    {
        var peer = new Http2Peer(stream);
        await stream.ReadExactlyAsync(new byte[Preface.Length]).AsTask().WithinDeadline("the preface");
        await peer.SendAsync(FrameType.Settings, 0, []);
        return peer;
    }

    public Task SendAsync(FrameType type, int streamId, byte[] payload, FrameFlags flags = FrameFlags.None)
    {
        var bytes = new byte[Frame.HeaderLength + payload.Length];
        new Frame(type, flags, streamId, payload).WriteTo(bytes);
        return stream.WriteAsync(bytes).AsTask().WithinDeadline("a frame to be sent");
    }

    /// <param name="headers">Lines such as <c>x-a: 1</c>.</param>
    public Task SendHeadersAsync(int streamId, bool endsStream, params string[] headers)
    {
        using var block = new HeaderBlock();
        foreach (var parts in headers.Select(static it => it.Split(": ", 2)))
        {
            block.Add(parts[0], parts[1]);
        }

        var flags = FrameFlags.EndHeaders | (endsStream ? FrameFlags.EndStream : FrameFlags.None);
        return SendAsync(FrameType.Headers, streamId, block.Bytes.ToArray(), flags);
    }

    public Task PostAsync(int streamId, bool endsStream, params string[] headers) =>
        SendHeadersAsync(
            streamId,
            endsStream,
            [":method: POST", ":scheme: http", ":authority: web", ":path: /", .. headers]
        );

    /// <summary>Skips frames until one meets the condition. It throws if the proxy closes the connection.</summary>
    public async Task<ReceivedFrame> ReadAsync(Func<ReceivedFrame, bool> isWanted)
    {
        while (true)
        {
            var head = new byte[Frame.HeaderLength];
            await stream.ReadExactlyAsync(head).AsTask().WithinDeadline("a frame");
            var payload = new byte[BinaryPrimitives.ReadInt32BigEndian(head) >> 8];
            await stream.ReadExactlyAsync(payload).AsTask().WithinDeadline("the payload of a frame");
            var type = (FrameType)head[3];
            var headers = type == FrameType.Headers ? _decoder.Decode(payload) : null;
            var frame = new ReceivedFrame(
                type,
                BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(5)),
                type is FrameType.Data or FrameType.Headers && ((FrameFlags)head[4]).HasFlag(FrameFlags.EndStream),
                payload,
                headers?.ConvertAll(static it => $"{it.Name}: {it.Value}") ?? []
            );
            if (isWanted(frame))
            {
                return frame;
            }
        }
    }

    public Task<ReceivedFrame> ReadAsync(FrameType type) => ReadAsync(it => it.Type == type);
}
