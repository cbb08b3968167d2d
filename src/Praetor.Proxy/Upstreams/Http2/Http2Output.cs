using System.Buffers.Binary;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// The frames that wait for the socket of one connection. It shares the connection's flow-control window among the
/// uploads, one frame at a time. The lock of its connection guards it.
/// </summary>
internal sealed class Http2Output
{
    /// <summary>
    /// A write is not split into frames with fewer bytes, but waits for more credit. Tomcat counts smaller frames as an
    /// attack. It also returns credit in the sizes of the frames, so one small frame would cause many more.
    /// </summary>
    public const int SplitLengthMin = 1024;

    // Uploads wait while this much is queued, so that a new request is not far behind them.
    private const int UploadBacklogMax = 128 * 1024;

    // Only headers can exceed the backlog of uploads. The connection gets no new streams while this much is queued.
    private const int BacklogMax = 4 << 20;

    // Envoy also closes a connection whose peer provokes replies without reading them.
    private const int UnsentRepliesMax = 10_000;

    private readonly ByteQueue _bytes = new(charge: null);
    private readonly Queue<Http2Stream> _uploads = [];
    private TaskCompletionSource? _work;
    private int _unsentReplies;
    private bool _hasSentHeaders;

    public Http2Output()
    {
        _bytes.Append("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8);

        // SETTINGS_ENABLE_PUSH is 0.
        Append(new Frame(FrameType.Settings, FrameFlags.None, 0, [0, 2, 0, 0, 0, 0]));
    }

    /// <summary>How many bytes of all uploads together the upstream allows.</summary>
    public long Window { get; private set; } = Http2Stream.DefaultWindow;

    /// <summary>The window with which a stream begins. A small window allows small frames.</summary>
    public long FirstStreamWindow { get; set; } = Http2Stream.DefaultWindow;

    public bool IsEmpty => _bytes.Length == 0;

    /// <summary>Whether so much is queued that the upstream does not seem to read.</summary>
    public bool IsBackedUp => _bytes.Length >= BacklogMax;

    /// <summary>Completes when a frame has been queued, or at <see cref="Wake"/>.</summary>
    public Task WaitForWorkAsync() => (_work ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    public void Wake()
    {
        _work?.SetResult();
        _work = null;
    }

    /// <summary>Moves the next bytes for the socket into a buffer, and returns their number.</summary>
    public int MoveTo(Span<byte> buffer)
    {
        var count = _bytes.MoveTo(buffer);
        _unsentReplies = Math.Min(_unsentReplies, _bytes.Length / Frame.HeaderLength);
        ContinueUploads();
        return count;
    }

    public void Append(Frame frame)
    {
        frame.WriteTo(_bytes.Extend(Frame.HeaderLength + frame.Payload.Length));
        Wake();
    }

    /// <summary>Queues a frame whose payload is one number.</summary>
    public void Append(FrameType type, int streamId, int number)
    {
        Span<byte> payload = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(payload, number);
        Append(new Frame(type, FrameFlags.None, streamId, payload));
    }

    /// <exception cref="InvalidResponseException">The upstream does not read the replies.</exception>
    public void Acknowledge(FrameType type, ReadOnlySpan<byte> payload)
    {
        if (++_unsentReplies > UnsentRepliesMax)
        {
            throw new InvalidResponseException("it floods the HTTP/2 connection with control frames");
        }

        Append(new Frame(type, FrameFlags.Acknowledgment, 0, payload));
    }

    public void AppendHeaders(Http2Stream stream, ReadOnlySpan<byte> block, bool endsStream)
    {
        if (!_hasSentHeaders)
        {
            // This sets the size of our dynamic table to 0, which satisfies every SETTINGS_HEADER_TABLE_SIZE.
            block = (byte[])[0x20, .. block];
            _hasSentHeaders = true;
        }

        stream.HasSentEnd = endsStream;
        var (type, flags) = (FrameType.Headers, endsStream ? FrameFlags.EndStream : FrameFlags.None);
        while (block.Length > Frame.PayloadLengthMax)
        {
            Append(new Frame(type, flags, stream.Id, block[..Frame.PayloadLengthMax]));
            block = block[Frame.PayloadLengthMax..];
            (type, flags) = (FrameType.Continuation, FrameFlags.None);
        }

        Append(new Frame(type, flags | FrameFlags.EndHeaders, stream.Id, block));
    }

    public void AddCredit(int bytes)
    {
        Window += bytes;
        ContinueUploads();
    }

    /// <summary>
    /// Sends as much of a stream's unsent bytes as is allowed. Call it again when its window has grown.
    /// </summary>
    public void Upload(Http2Stream stream)
    {
        Enqueue(stream);
        ContinueUploads();
    }

    /// <summary>Sends as much of the streams' unsent bytes as is allowed, even in small frames.</summary>
    public void UploadSmallFrames(IEnumerable<Http2Stream> streams)
    {
        foreach (var stream in streams)
        {
            Enqueue(stream);
        }

        ContinueUploads(splitLengthMin: 1);
    }

    private void Enqueue(Http2Stream stream)
    {
        if (!stream.IsQueued && !stream.Unsent.IsEmpty)
        {
            stream.IsQueued = true;
            _uploads.Enqueue(stream);
        }
    }

    private void ContinueUploads(int splitLengthMin = SplitLengthMin)
    {
        while (_bytes.Length < UploadBacklogMax && _uploads.TryPeek(out var stream))
        {
            var length = stream.Unsent.Length;
            if (Window < ChooseCreditMin(length, splitLengthMin))
            {
                return;
            }

            _uploads.Dequeue();
            stream.IsQueued = false;
            var streamSplitLengthMin = (int)Math.Clamp(FirstStreamWindow / 4, 1, splitLengthMin);
            if (length > 0 && stream.SendWindow >= ChooseCreditMin(length, streamSplitLengthMin))
            {
                var credit = Math.Min(Window, stream.SendWindow);
                AppendData(stream, (int)Math.Min(Math.Min(length, Frame.PayloadLengthMax), credit));
                Enqueue(stream);
            }
        }
    }

    /// <summary>A write that is too short for two frames waits until it fits into one frame.</summary>
    private static int ChooseCreditMin(int length, int splitLengthMin) =>
        length < 2 * splitLengthMin ? length : splitLengthMin;

    private void AppendData(Http2Stream stream, int count)
    {
        // Leave enough for the next frame, unless that frame ends the stream. For example, a write of 64 KiB is one
        // byte longer than the default window.
        var rest = stream.Unsent.Length - count;
        if (rest is > 0 and < SplitLengthMin && stream.Unsent.Length >= 2 * SplitLengthMin && !stream.EndsAfterUnsent)
        {
            count -= SplitLengthMin - rest;
        }

        stream.HasSentEnd = rest == 0 && stream.EndsAfterUnsent;
        var flags = stream.HasSentEnd ? FrameFlags.EndStream : FrameFlags.None;
        Append(new Frame(FrameType.Data, flags, stream.Id, stream.Unsent.Span[..count]));
        Window -= count;
        stream.SendWindow -= count;
        stream.Unsent = stream.Unsent[count..];
        if (stream.Unsent.IsEmpty)
        {
            stream.EndWrite();
        }
    }
}
