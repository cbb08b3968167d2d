using System.Buffers.Binary;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams.Http2;

internal sealed partial class Http2Session
{
    // Four times the limit of the decoded headers. Beyond this limit, the connection closes.
    private const int HeaderBlockLengthMax = 256 * 1024;

    private const int SettingLength = 6;
    private const int PingLength = 8;

    private readonly ByteQueue _input = new(charge: null);
    private readonly ByteQueue _headerBlock = new(charge: null);
    private readonly HpackDecoder _decoder = new();

    // The stream whose header block is incomplete; null between blocks.
    private (int StreamId, bool EndsStream)? _continued;
    private int _uncreditedBytes;

    // Includes the headers of the block's frames, so that empty frames count too.
    private int _headerBlockLength;

    // 0 unless the upstream has announced that it closes the connection because of an error.
    private int _goAwayErrorCode;

    // Both are in the unit of the clock's timestamps. The round trip is 0 until the only PING has been acknowledged.
    private long _pingedAt;
    private long _roundTrip;

    // The upstream's settings.
    private long _streamsMax = long.MaxValue;
    private long _firstSendWindow = Http2Stream.DefaultWindow;
    private long _headerListSizeMax = long.MaxValue;
    private bool _allowsWebSockets;

    /// <summary>Takes the next bytes from the upstream, however they are split.</summary>
    /// <exception cref="InvalidResponseException">The upstream has broken the protocol of the connection.</exception>
    public void Receive(ReadOnlySpan<byte> bytes)
    {
        _input.Append(bytes);
        var rest = _input.Bytes;
        while (Frame.TryRead(ref rest, out var frame))
        {
            Apply(frame);
        }

        _input.RemoveFirst(_input.Length - rest.Length);
    }

    private void Apply(Frame frame)
    {
        if (!IsExpected(frame))
        {
            throw frame.Malformed();
        }

        // The stream is null if it has closed. The upstream may have sent the frame before it knew that.
        var stream = _streams.GetValueOrDefault(frame.StreamId);
        switch (frame.Type)
        {
            case FrameType.Data:
                ApplyData(frame, stream);
                break;
            case FrameType.Headers or FrameType.Continuation:
                ApplyHeaders(frame, stream);
                break;
            case FrameType.Reset when stream is not null:
                ApplyReset(frame.GetNumber(0), stream);
                break;
            case FrameType.Settings when !frame.Has(FrameFlags.Acknowledgment):
                ApplySettings(frame.Payload);
                break;
            case FrameType.Ping when !frame.Has(FrameFlags.Acknowledgment):
                Output.Acknowledge(FrameType.Ping, frame.Payload);
                break;
            case FrameType.Ping when _roundTrip == 0:
                _roundTrip = _time.GetTimestamp() - _pingedAt;
                break;
            case FrameType.GoAway:
                ApplyGoAway(lastStreamId: frame.GetNumber(0), errorCode: frame.GetNumber(sizeof(int)));
                break;
            case FrameType.WindowUpdate when frame.StreamId == 0:
                Output.AddCredit(frame.GetNumber(0));
                OfferRoom?.Invoke();
                break;
            case FrameType.WindowUpdate when stream is not null:
                AddCredit(stream, frame.GetNumber(0));
                break;
        }
    }

    private bool IsExpected(Frame frame)
    {
        if (_continued is { } block)
        {
            return frame.Type == FrameType.Continuation && frame.StreamId == block.StreamId;
        }

        return frame.Type switch
        {
            FrameType.Settings => frame.StreamId == 0 && frame.Payload.Length % SettingLength == 0,
            _ when !Greeted.IsCompleted => false,
            FrameType.Data or FrameType.Headers or FrameType.Reset => frame.StreamId % 2 == 1
                && frame.StreamId < _nextId,
            FrameType.Ping => frame is { StreamId: 0, Payload.Length: PingLength },
            FrameType.GoAway => frame.StreamId == 0,
            FrameType.PushPromise or FrameType.Continuation => false,
            _ => true,
        };
    }

    private void ApplyData(Frame frame, Http2Stream? stream)
    {
        _uncreditedBytes += frame.Payload.Length;
        if (_uncreditedBytes > int.MaxValue / 2)
        {
            Output.Append(FrameType.WindowUpdate, 0, _uncreditedBytes);
            _uncreditedBytes = 0;
        }

        if (stream is not null)
        {
            Advance(stream, stream.ReceiveData(frame), frame.Has(FrameFlags.EndStream));

            // Padding uses up the window, and no reader takes it.
            GrantCredit(stream);
        }
    }

    private void ApplyHeaders(Frame frame, Http2Stream? stream)
    {
        _headerBlock.Append(_continued is null ? frame.GetContent() : frame.Payload);
        _headerBlockLength += Frame.HeaderLength + frame.Payload.Length;
        if (_headerBlockLength > HeaderBlockLengthMax)
        {
            throw new InvalidResponseException("its headers are too large");
        }

        var endsStream = _continued?.EndsStream ?? frame.Has(FrameFlags.EndStream);
        if (!frame.Has(FrameFlags.EndHeaders))
        {
            _continued = (frame.StreamId, endsStream);
            return;
        }

        var headers = _decoder.Decode(_headerBlock.Bytes);
        _headerBlock.Clear();
        _headerBlockLength = 0;
        _continued = null;
        if (stream is not null)
        {
            Advance(stream, stream.ReceiveHeaders(headers, endsStream, _time.GetTimestamp()), endsStream);
        }
    }

    /// <param name="fault">Why the response is invalid; null if it is valid so far.</param>
    private void Advance(Http2Stream stream, string? fault, bool endsStream)
    {
        if (fault is not null)
        {
            Reset(stream, new InvalidResponseException(fault));
        }
        else if (endsStream)
        {
            // As in Envoy, a complete response ends the upload.
            Close(stream, failure: null, sendsReset: !stream.HasSentEnd);
        }
    }

    private void ApplyReset(int errorCode, Http2Stream stream)
    {
        var failure =
            errorCode == RefusedStream && stream.Status == 0
                ? (IOException)new RefusedStreamException()
                : new ResetStreamException(errorCode);

        // Kestrel keeps a stream whose request has not ended for five seconds, and closes the connection if it has too
        // many. Section 5.4.2 forbids a reset in reply to a reset, to prevent loops. This stream is forgotten, so no
        // loop is possible, and the upstream must accept the frame because two resets can cross.
        Close(stream, failure, sendsReset: !stream.HasSentEnd);
    }

    /// <summary>See section 6.5.2, and RFC 8441 for the identifier 8.</summary>
    private void ApplySettings(ReadOnlySpan<byte> settings)
    {
        Output.Acknowledge(FrameType.Settings, []);
        var windowBefore = _firstSendWindow;
        for (; !settings.IsEmpty; settings = settings[SettingLength..])
        {
            var value = BinaryPrimitives.ReadUInt32BigEndian(settings[sizeof(ushort)..]);
            switch (BinaryPrimitives.ReadUInt16BigEndian(settings))
            {
                case 3:
                    _streamsMax = value;
                    break;
                case 4:
                    _firstSendWindow = value;
                    break;
                case 6:
                    _headerListSizeMax = value;
                    break;
                case 8:
                    _allowsWebSockets = value == 1;
                    break;
            }
        }

        Output.FirstStreamWindow = _firstSendWindow;
        foreach (var stream in _streams.Values)
        {
            AddCredit(stream, _firstSendWindow - windowBefore);
        }

        if (_greeted.TrySetResult())
        {
            _pingedAt = _time.GetTimestamp();
            Output.Append(new Frame(FrameType.Ping, FrameFlags.None, 0, stackalloc byte[PingLength]));
        }

        OfferRoom?.Invoke();
    }

    private void AddCredit(Http2Stream stream, long bytes)
    {
        stream.SendWindow += bytes;
        Output.Upload(stream);
    }

    private void ApplyGoAway(int lastStreamId, int errorCode)
    {
        _goAwayErrorCode = errorCode;
        Retire();
        foreach (var stream in _streams.Values.Where(it => it.Id > lastStreamId && it.Status == 0))
        {
            Close(stream, new RefusedStreamException(), sendsReset: false);
        }
    }
}
