using System.Buffers;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.TestKit;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Foundation.Tests.Metering;

public sealed class Http2MeterTests : IDisposable
{
    private const byte Data = 0;
    private const byte Headers = 1;
    private const byte Reset = 3;
    private const byte Continuation = 9;
    private const byte EndStream = 1;
    private const byte EndHeaders = 4;
    private const byte PaddedWithPriority = 0x28;
    private const int StreamBytes = MemoryCosts.Http2Stream;

    private static readonly byte[] Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8.ToArray();
    private static readonly byte[] Get = [0x82, 0x87, 0x84];

    // RFC 7541: a cookie of 4,000 bytes that enters the dynamic table, and 250 references to it.
    private static readonly byte[] Cookie = [0x60, 0x7f, 0xa1, 0x1e, .. new byte[4000]];
    private static readonly byte[] Repeats = [.. Enumerable.Repeat((byte)0xbe, 250)];

    private readonly MeteredConnection _connection = new();
    private readonly Http2Meter _meter;

    public Http2MeterTests() => _meter = new Http2Meter(_connection, _connection.Charge, StreamBytes, streamsMax: 250);

    private long Bytes => _connection.Charge.Bytes;

    /// <summary>Bug: 86 KB on one connection became 250 requests with 1 MB of headers each.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(100_000)]
    public async Task Headers_are_charged_with_their_decoded_size_however_the_bytes_arrive(int pieceLength)
    {
        byte[] bytes =
        [
            .. Preface,
            .. Frame(Headers, PaddedWithPriority, 1, [2, 0xff, 0xff, 0xff, 0xff, 0xff, .. Cookie[..2], 0xff, 0xff]),
            .. Frame(Continuation, 0, 1, Cookie[2..]),
            .. Frame(Data, 0, 1, Repeats),
            .. Frame(Headers, 0, 3, Repeats),
        ];
        foreach (var piece in bytes.Chunk(pieceLength))
        {
            await _connection.ReceiveAsync(_meter, piece, isConsumed: pieceLength != 7);
        }

        Assert.InRange(Bytes, 251 * 4000 * 4, 251 * 4000 * 4.1);
    }

    [Fact]
    public async Task Kestrel_does_not_get_the_bytes_that_exceed_the_budget()
    {
        await ReceiveAsync([.. Preface, .. Frame(Headers, 0, 1, Cookie)]);

        var requests = Enumerable.Range(1, 250).SelectMany(static n => Frame(Headers, 0, 1 + (2 * n), Repeats));

        await Assert.ThrowsAsync<ConnectionClosedException>(() => ReceiveAsync([.. requests]));
    }

    [Theory]
    [InlineData(1, false, false)]
    [InlineData(2, false, true)]
    [InlineData(2, true, false)]
    public async Task Trailers_are_limited_by_their_decoded_size(int cookies, bool allowsLarge, bool isRejected)
    {
        var meter = new Http2Meter(_connection, _connection.Charge, StreamBytes, streamsMax: 250)
        {
            AllowsLargeTrailers = allowsLarge,
        };
        byte[] requests =
        [
            .. Preface,
            .. Frame(Headers, 0, 1, Cookie),
            .. Frame(Continuation, EndHeaders, 1, Repeats),
            .. Frame(Headers, EndHeaders, 3, Repeats),
            .. Frame(Headers, EndHeaders | EndStream, 1, Repeats[..1]),
            .. Frame(Headers, EndStream, 3, []),
            .. Frame(Continuation, EndHeaders, 3, Repeats[..cookies]),
        ];

        var failure = await Record.ExceptionAsync(() => _connection.ReceiveAsync(meter, requests));

        Assert.Equal(isRejected ? typeof(TrailersTooLargeException) : null, failure?.GetType());
    }

    /// <summary>Bug: a stream whose response waited for the window was no longer counted.</summary>
    [Fact]
    public async Task Stream_is_charged_until_its_response_is_sent_except_while_its_request_has_a_lease()
    {
        await ReceiveAsync([.. Preface, .. Frame(Headers, EndStream, 1, Get)]);
        Assert.Equal(StreamBytes, Bytes);

        _meter.BeginLease();
        Assert.Equal(0, Bytes);

        _meter.EndLease();
        _meter.Output.Write(Frame(Headers, 0, 1, [0x88]));
        Tick(60);
        Assert.Equal(StreamBytes, Bytes);

        _meter.Output.Write(Frame(Data, EndStream, 1, [1]));
        Tick(12);
        Assert.Equal(0, Bytes);
    }

    [Theory]
    [InlineData(EndStream, Data, 1)]
    [InlineData(0, Data, 500)]
    [InlineData(EndStream, Reset, 500)]
    public async Task Closed_streams_are_charged_as_far_as_Kestrel_keeps_them(byte request, byte response, int kept)
    {
        await ReceiveAsync(Preface);
        for (var id = 1; id < 2000; id += 2)
        {
            await ReceiveAsync(Frame(Headers, request, id, Get));
            _meter.Output.Write(Frame(response, EndStream, id, [0, 0, 0, 0]));
        }

        Assert.Equal(kept * StreamBytes, Bytes);
        Tick(24);
        Assert.Equal(0, Bytes);
    }

    [Fact]
    public async Task Closed_stream_stays_charged_while_Kestrel_is_blocked()
    {
        await _connection.ReceiveAsync(_meter, [.. Preface, .. Frame(Headers, EndStream, 1, Get)], isConsumed: false);
        _meter.Output.Write(Frame(Data, EndStream, 1, []));
        _meter.CancelPendingRead();
        await _meter.ReadAsync();

        Tick(60);

        Assert.Equal(StreamBytes, Bytes);
    }

    [Fact]
    public void Block_of_the_pool_is_charged_until_it_returns()
    {
        using var pool = new MeteredPool(_connection.Charge);
        using (pool.Rent(60_000))
        {
            Assert.Equal(2 * 65_536, Bytes);
        }

        Assert.Equal(0, Bytes);
    }

    [Fact]
    public void Random_frames_never_throw_and_never_make_the_charge_negative()
    {
        var random = new Random(TestSeeds.Shift(1));
        for (var round = 0; round < 2000; round++)
        {
            using var connection = new MeteredConnection();
            var streams = new Http2Streams(connection.Charge, StreamBytes, streamsMax: 250);
            streams.ObserveReceived(new(Preface));
            for (var n = 0; n < 20; n++)
            {
                var payload = new byte[random.Next(20)];
                random.NextBytes(payload);
                var frame = Frame((byte)random.Next(10), (byte)random.Next(256), random.Next(9), payload);
                streams.ObserveReceived(new(frame));
                streams.ObserveSent(frame);
                Assert.InRange(connection.Charge.Bytes, 0, long.MaxValue);
            }
        }
    }

    [Fact]
    [FuzzTarget(typeof(HpackSizes))]
    public void Size_of_broken_headers_does_not_depend_on_how_they_are_split() =>
        DecoderFuzz.Run(
            [Get, [.. Cookie, .. Repeats], [0x3f, 0x01, 0x40, 0x81, 0x00, 0x01, 0x61, 0xbe]],
            static block =>
            {
                var split = new HpackSizes();
                var bytes = new HpackSizes().Read(block);
                Assert.Equal(
                    bytes,
                    split.Read(block.AsSpan(0, block.Length / 2)) + split.Read(block.AsSpan(block.Length / 2))
                );
                return bytes > 0;
            }
        );

    public void Dispose() => _connection.Dispose();

    private Task ReceiveAsync(byte[] bytes) => _connection.ReceiveAsync(_meter, bytes);

    private void Tick(int seconds)
    {
        for (var n = 0; n < seconds; n++)
        {
            _meter.Tick();
        }
    }

    private static byte[] Frame(byte type, byte flags, int stream, byte[] payload) =>
        [
            0,
            (byte)(payload.Length >> 8),
            (byte)payload.Length,
            type,
            flags,
            0,
            0,
            (byte)(stream >> 8),
            (byte)stream,
            .. payload,
        ];
}
