using Praetor.Foundation.Limits;
using Praetor.Proxy.Tests.Loopback;
using Praetor.Proxy.Upstreams;
using Praetor.Proxy.Upstreams.Http2;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Proxy.Tests.Upstreams.Http2;

/// <summary>The test takes the place of the upstream, and exchanges frames with a session.</summary>
public sealed class Http2SessionTests
{
    private const int Window = Http2Stream.DefaultWindow;
    private const FrameFlags Last = FrameFlags.EndHeaders | FrameFlags.EndStream;
    private const byte Status200 = 0x88;

    private readonly StoppedClock _clock = new();
    private readonly Http2Session _session;

    public Http2SessionTests()
    {
        _session = new Http2Session(_clock);
        Receive(FrameType.Settings, 0, []);
        _session.Output.MoveTo(new byte[1024]);
    }

    /// <summary>
    /// Bug: .NET's client discarded the response, and left the stream open in the upstream's Kestrel.
    /// </summary>
    [Fact]
    public void Early_response_survives_a_reset_and_ends_the_upload()
    {
        var stream = Open();
        var writing = _session.WriteAsync(stream, new byte[2 * Window]);
        TakeSent();

        Receive(FrameType.Headers, 1, [Status200], FrameFlags.EndHeaders);
        Receive(FrameType.Data, 1, [7], FrameFlags.EndStream);
        Receive(FrameType.Reset, 1, [0, 0, 0, 3]);

        Assert.Equal((200, 1, null), (stream.Status, _session.TakeBody(stream, new byte[9]), stream.Failure));
        Assert.True(writing.IsCompleted);
        Assert.Equal([(FrameType.Reset, 1, 4)], TakeSent());
    }

    [Theory]
    [InlineData(7, false, true)]
    [InlineData(7, true, false)]
    [InlineData(0, false, false)]
    [InlineData(2, false, false)]
    public void Reset_counts_as_a_refusal_only_with_that_code_and_without_a_response(
        byte code,
        bool hasResponse,
        bool isRefused
    )
    {
        var stream = Open();
        if (hasResponse)
        {
            Receive(FrameType.Headers, 1, [Status200], FrameFlags.EndHeaders);
        }

        Receive(FrameType.Reset, 1, [0, 0, 0, code]);

        Assert.NotNull(stream.Failure);
        Assert.Equal(isRefused, stream.Failure is RefusedStreamException);
    }

    /// <summary>Bug: .NET's client sent the headers of a refused request again, and so did the proxy.</summary>
    [Fact]
    public void GoAway_refuses_only_the_later_streams_and_resends_nothing()
    {
        var (first, second) = (Open(), Open());
        TakeSent();

        Receive(FrameType.GoAway, 0, [0, 0, 0, 1, 0, 0, 0, 0]);

        Assert.IsType<RefusedStreamException>(second.Failure);
        Assert.Equal((false, false, false), (first.IsClosed, _session.IsFinished, TryOpen(new(null))));
        Assert.Empty(TakeSent());
        Receive(FrameType.Headers, 1, [Status200], Last);
        Assert.True(_session.IsFinished);
    }

    [Fact]
    public void Request_that_waits_for_the_settings_is_ahead_of_a_graceful_shutdown()
    {
        var waiting = new Http2Stream(null);
        using var headers = new HeaderBlock();
        var head = new Http2RequestHead(headers, EndsStream: true, IsWebSocket: false);
        Http2Session? session = null;
        session = new Http2Session(_clock) { OfferRoom = () => session?.TryOpen(waiting, head) };

        session.Receive([
            .. Encode(FrameType.Settings, 0, []),
            .. Encode(FrameType.GoAway, 0, [127, 255, 255, 255, 0, 0, 0, 0]),
        ]);

        Assert.Equal((1, false), (waiting.Id, waiting.IsClosed));
    }

    /// <summary>Bug: after Tomcat had kept the credit of unread bodies, every later upload hung.</summary>
    [Fact]
    public void Connection_without_credit_gets_no_new_stream()
    {
        Assert.False(_session.WriteAsync(Open(), new byte[2 * Window]).IsCompleted);
        Assert.False(TryOpen(new(null)));

        // The upload still waits for the credit of its own stream, which does not concern other streams.
        Receive(FrameType.WindowUpdate, 0, [0, 0, 4, 0]);
        Assert.True(TryOpen(new(null)));
    }

    [Fact]
    public void Uploads_take_turns_at_the_credit_of_the_connection()
    {
        var first = Open();
        var streams = new[] { Open(), Open() };
        Assert.True(_session.WriteAsync(first, new byte[Window]).IsCompleted);
        Assert.All(streams, it => Assert.False(_session.WriteAsync(it, new byte[Window]).IsCompleted));
        TakeSent();

        Receive(FrameType.WindowUpdate, 0, [0, 1, 0, 0]);

        Assert.Equal([3, 5, 3, 5], TakeSent().Select(static it => it.StreamId));
    }

    /// <summary>Bug: each rest of a window became a tiny frame, until Tomcat closed the connection.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Upload_waits_until_both_windows_allow_a_frame_of_useful_size(int scarceId)
    {
        _ = _session.WriteAsync(Open(), new byte[2 * Window]);
        Receive(FrameType.WindowUpdate, 1 - scarceId, [0, 1, 0, 0]);
        TakeSent();

        Receive(FrameType.WindowUpdate, scarceId, [0, 0, 0, 3]);
        Assert.Empty(TakeSent());
        Receive(FrameType.WindowUpdate, scarceId, [0, 0, 4, 0]);
        Assert.Equal([(FrameType.Data, 1, 1027)], TakeSent());

        // An upstream may wait until the window is empty.
        Receive(FrameType.WindowUpdate, scarceId, [0, 0, 0, 3]);
        _session.UseRemainingCredit();
        Assert.Equal([(FrameType.Data, 1, 3)], TakeSent());
    }

    [Theory]
    [InlineData(false, 1024)]
    [InlineData(true, 1)]
    public void Only_the_last_frame_of_a_request_is_split_off_as_a_tiny_frame(bool endsStream, int lastLength)
    {
        var stream = Open();

        Assert.True(_session.WriteAsync(stream, new byte[Frame.PayloadLengthMax + 1], endsStream).IsCompleted);

        Assert.Equal((lastLength, endsStream), (TakeSent()[^1].Length, stream.HasSentEnd));
    }

    [Fact]
    public void Write_that_barely_exceeds_the_window_leaves_no_tiny_frame()
    {
        _ = _session.WriteAsync(Open(), new byte[Window + 1]);
        TakeSent();

        Receive(FrameType.WindowUpdate, 0, [0, 1, 0, 0]);
        Receive(FrameType.WindowUpdate, 1, [0, 1, 0, 0]);

        Assert.Equal([(FrameType.Data, 1, 1024)], TakeSent());
    }

    [Fact]
    public void Changed_settings_apply_to_the_windows_and_the_number_of_streams()
    {
        Receive(FrameType.Settings, 0, [0, 4, 0, 0, 0, 0, 0, 3, 0, 0, 0, 1]);
        var writing = _session.WriteAsync(Open(), new byte[10]);
        Assert.Equal((false, false), (writing.IsCompleted, TryOpen(new(null))));

        Receive(FrameType.Settings, 0, [0, 4, 0, 0, 0, 10]);

        Assert.True(writing.IsCompleted);
    }

    [Fact]
    public void Headers_beyond_the_limit_of_the_upstream_are_not_sent()
    {
        Receive(FrameType.Settings, 0, [0, 6, 0, 0, 0, 37]);
        TakeSent();

        Assert.Throws<FormatException>(Open);
        Assert.Empty(TakeSent());
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(100, 1)]
    public void Window_of_a_response_grows_only_for_a_fast_client(int secondsToRead, int windows)
    {
        _clock.Advance(TimeSpan.FromSeconds(1));
        Receive(FrameType.Ping, 0, new byte[8], FrameFlags.Acknowledgment);
        var stream = Open();
        Receive(FrameType.Headers, 1, [Status200], FrameFlags.EndHeaders);
        ReceiveBody(Window);

        _clock.Advance(TimeSpan.FromSeconds(secondsToRead));
        _session.TakeBody(stream, new byte[Window]);

        ReceiveBody(windows * Window);
        Assert.Null(stream.Failure);
        ReceiveBody(1);
        Assert.IsType<InvalidResponseException>(stream.Failure);
    }

    [Fact]
    public void Client_is_charged_for_a_response_until_it_has_taken_it()
    {
        var budget = new ConnectionBudget(static () => long.MaxValue, _clock);
        using var charge = budget.Open(static () => { });
        var stream = new Http2Stream(new(charge, budget));
        Assert.True(TryOpen(stream));
        Receive(FrameType.Headers, 1, [Status200], FrameFlags.EndHeaders);

        ReceiveBody(Window);
        Assert.InRange(charge.Bytes, Window, 2 * Window);
        _session.TakeBody(stream, new byte[Window]);
        Assert.Equal(0, charge.Bytes);
    }

    [Theory]
    [InlineData("")]
    [InlineData("82")] // :method instead of :status.
    [InlineData("08023230")] // Status 20.
    [InlineData("0803313031")] // Status 101.
    public void Invalid_response_fails_only_its_own_stream(string block)
    {
        var (first, second) = (Open(), Open());

        Receive(FrameType.Headers, 1, Convert.FromHexString(block), FrameFlags.EndHeaders);
        Receive(FrameType.Headers, 3, [Status200], Last);

        Assert.IsType<InvalidResponseException>(first.Failure);
        Assert.Equal(200, second.Status);
    }

    [Fact]
    public void Upstream_that_pings_without_reading_loses_its_connection() =>
        Assert.Throws<InvalidResponseException>(() =>
        {
            for (var count = 0; count <= 10_000; count++)
            {
                Receive(FrameType.Ping, 0, new byte[8]);
            }
        });

    [Fact]
    public void Endless_series_of_empty_continuation_frames_closes_the_connection()
    {
        Open();
        Receive(FrameType.Headers, 1, [Status200]);

        Assert.Throws<InvalidResponseException>(() =>
        {
            for (var count = 0; count < 30_000; count++)
            {
                Receive(FrameType.Continuation, 1, []);
            }
        });
    }

    [Theory]
    [InlineData(0, "closed")]
    [InlineData(11, "it sent GOAWAY with the error code 11")]
    public void Failure_names_the_error_code_of_a_GoAway(byte code, string message)
    {
        var stream = Open();
        Receive(FrameType.GoAway, 0, [0, 0, 0, 1, 0, 0, 0, code]);

        _session.Fail(new IOException("closed"));

        Assert.Equal(message, stream.Failure?.GetBaseException().Message);
    }

    [Fact]
    [FuzzTarget(typeof(Frame))]
    [FuzzTarget(typeof(Http2Session))]
    public void Damaged_frames_are_applied_or_rejected()
    {
        byte[] frames =
        [
            .. Encode(FrameType.Settings, 0, [0, 4, 0, 0, 1, 0, 0, 3, 0, 0, 0, 9]),
            .. Encode(FrameType.Headers, 1, [8, 3, .. "103"u8], FrameFlags.EndHeaders),
            .. Encode(FrameType.Headers, 1, [1, 0, 0, 0, 0, 9, Status200, 0], FrameFlags.Padded | FrameFlags.Priority),
            .. Encode(FrameType.Continuation, 1, [0x40, 1, 97, 1, 98], FrameFlags.EndHeaders),
            .. Encode(FrameType.Data, 1, [2, 7, 0, 0], FrameFlags.Padded),
            .. Encode(FrameType.WindowUpdate, 1, [0, 0, 1, 0]),
            .. Encode(FrameType.Ping, 0, new byte[8]),
            .. Encode(FrameType.Headers, 1, [0xbe], Last),
            .. Encode(FrameType.Reset, 3, [0, 0, 0, 7]),
            .. Encode(FrameType.GoAway, 0, [0, 0, 0, 3, 0, 0, 0, 0]),
        ];
        DecoderFuzz.Run<InvalidResponseException>(
            [frames],
            static bytes =>
            {
                var test = new Http2SessionTests();
                Http2Stream[] streams = [test.Open(), test.Open(), test.Open()];
                foreach (var piece in bytes.Chunk(7 + (bytes.Length % 50)))
                {
                    test._session.Receive(piece);
                }

                Assert.All(
                    streams,
                    static it => Assert.True(!it.IsClosed || it.Failure is not null || it.Status >= 200)
                );
            }
        );
    }

    private Http2Stream Open()
    {
        var stream = new Http2Stream(charge: null);
        Assert.True(TryOpen(stream));
        return stream;
    }

    private bool TryOpen(Http2Stream stream)
    {
        using var headers = new HeaderBlock();
        headers.Add(":path", "/");
        return _session.TryOpen(stream, new Http2RequestHead(headers, EndsStream: false, IsWebSocket: false));
    }

    private void ReceiveBody(int length)
    {
        foreach (var piece in new byte[length].Chunk(Frame.PayloadLengthMax))
        {
            Receive(FrameType.Data, 1, piece);
        }
    }

    private void Receive(FrameType type, int streamId, byte[] payload, FrameFlags flags = FrameFlags.None) =>
        _session.Receive(Encode(type, streamId, payload, flags));

    private static byte[] Encode(FrameType type, int streamId, byte[] payload, FrameFlags flags = FrameFlags.None)
    {
        var bytes = new byte[Frame.HeaderLength + payload.Length];
        new Frame(type, flags, streamId, payload).WriteTo(bytes);
        return bytes;
    }

    private List<(FrameType Type, int StreamId, int Length)> TakeSent()
    {
        var buffer = new byte[4 * Window];
        ReadOnlySpan<byte> bytes = buffer.AsSpan(0, _session.Output.MoveTo(buffer));
        List<(FrameType, int, int)> frames = [];
        while (Frame.TryRead(ref bytes, out var frame))
        {
            frames.Add((frame.Type, frame.StreamId, frame.Payload.Length));
        }

        return frames;
    }
}
