using System.Buffers;
using System.IO.Compression;
using System.IO.Pipelines;
using Google.Protobuf;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Serving;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Grpc.Tests.Serving;

public sealed class RequestReaderTests : IAsyncDisposable
{
    private const string Once = "/test.Echo/Once";
    private const string Each = "/test.Echo/Each";
    private const string Malformed =
        "13 grpc: failed to unmarshal the received message: proto: cannot parse invalid wire-format data";

    private readonly EchoServer _server = new();

    [Theory]
    [InlineData(0)]
    [InlineData(4096)]
    [InlineData(40_000)]
    [InlineData(EchoServer.LengthMax - 1024)]
    public async Task Message_of_any_length_is_read_as_it_was_sent(int length)
    {
        var content = new byte[length];
        new Random(length).NextBytes(content);
        var request = new Payload { Content = ByteString.CopyFrom(content) };

        Assert.Equal(request, await _server.Client.OnceAsync(request));
    }

    [Fact]
    public async Task Total_bytes_of_a_stream_may_exceed_the_message_limit_and_the_budget()
    {
        var message = EchoServer.CreatePayload(400_000);
        using var call = _server.Client.Each(cancellationToken: _server.Limit);
        for (var sent = 0; sent < 8 << 20; sent += message.Content.Length)
        {
            await call.RequestStream.WriteAsync(message, _server.Limit);
            Assert.True(await call.ResponseStream.MoveNext());
            Assert.Equal(message, call.ResponseStream.Current);
        }

        await call.RequestStream.CompleteAsync();

        Assert.False(await call.ResponseStream.MoveNext());
    }

    [Fact]
    public async Task Large_request_waits_for_memory_until_its_deadline_and_a_small_one_passes()
    {
        using var other = new BudgetClaim(_server.Queue.Memory.Buffers, client: null, bytesFree: 0);
        Assert.True(other.TryResize(other.BytesMax));

        var large = _server.SendAsync(Once, EchoServer.Prefix(100_000), isEnded: false);
        Assert.Equal("0", await _server.SendAsync(Once, EchoServer.Prefix(0)));
        Assert.False(large.IsCompleted);

        _server.Queue.Timeout = TimeSpan.Zero;
        Assert.Matches(
            "^8 .*limits.queue_timeout",
            await _server.SendAsync(Once, EchoServer.Prefix(100_000), isEnded: false)
        );
    }

    /// <summary>Only the prefix is sent: the response does not wait for the message.</summary>
    [Theory]
    [InlineData("/hashicorp.consul.internal.operator.OperatorService/TransferLeader", GrpcMethods.SmallLengthMax + 1)]
    [InlineData("/hashicorp.consul.acl.ACLService/Logout", GrpcMethods.SmallLengthMax + 1)]
    [InlineData(Each, EchoServer.LengthMax + 1)]
    [InlineData(Once, -1)]
    public async Task Message_above_the_limit_of_its_method_is_not_read(string path, int length) =>
        Assert.Equal(
            "13 the request is too long for this method",
            await _server.SendAsync(path, EchoServer.Prefix(length), isEnded: false)
        );

    [Theory]
    [InlineData(Once, "")]
    [InlineData(Once, "000000")]
    [InlineData(Once, "00000000030a")]
    [InlineData(Once, "0000000002ffff")]
    [InlineData(Once, "00000000031201ff")]
    [InlineData(Once, "00000000000000000000")]
    [InlineData(Each, "0000000000000000")]
    [InlineData(Each, "00000000000000000002ffff")]
    public async Task Truncated_or_malformed_request_is_rejected_without_a_log_line(string path, string body)
    {
        Assert.Equal(Malformed, await _server.SendAsync(path, Convert.FromHexString(body)));
        Assert.Empty(_server.Lines);
    }

    [Fact]
    public async Task Groups_that_are_nested_deeply_are_rejected() =>
        Assert.Equal(
            Malformed,
            await _server.SendAsync(
                Once,
                [
                    .. EchoServer.Prefix(200_000),
                    .. Enumerable.Repeat<byte>(0x7b, 100_000),
                    .. Enumerable.Repeat<byte>(0x7c, 100_000),
                ]
            )
        );

    [Fact]
    public async Task Compressed_message_is_rejected()
    {
        using var compressed = new MemoryStream();
        using (var gzip = new GZipStream(compressed, CompressionLevel.Fastest, leaveOpen: true))
        {
            EchoServer.CreatePayload(1000).WriteTo(gzip);
        }

        byte[] body = [1, .. EchoServer.Prefix((int)compressed.Length)[1..], .. compressed.ToArray()];

        Assert.Equal(Malformed, await _server.SendAsync(Once, body, isEnded: true, ("grpc-encoding", "gzip")));
    }

    /// <summary>They would take fifty times their length for as long as the call lasts.</summary>
    [Fact]
    public async Task Unknown_fields_of_a_request_are_not_kept() =>
        Assert.Equal(new Payload(), await _server.Client.OnceAsync(Payload.Parser.ParseFrom([0x78, 1])));

    [Theory]
    [InlineData(Once, "00")]
    [InlineData(Once, "0000000000")]
    [InlineData(Each, "")]
    [InlineData(Each, "000000000000")]
    public async Task Request_that_does_not_arrive_in_time_ends_its_call(string path, string begun)
    {
        var call = _server.SendAsync(path, Convert.FromHexString(begun), isEnded: false);

        await _server.PassTimeUntilAsync(() => call.IsCompleted);

        Assert.Equal("4 the request has not arrived in time", await call);
        Assert.Empty(_server.Lines);
    }

    [Fact]
    public async Task Stream_may_be_silent_between_its_messages_and_holds_no_budget_then()
    {
        using var call = _server.Client.Each(cancellationToken: _server.Limit);
        await call.RequestStream.WriteAsync(EchoServer.CreatePayload(20_000), _server.Limit);
        Assert.True(await call.ResponseStream.MoveNext());
        await _server.UntilAsync(() => _server.Queue.Memory.Buffers.Held == 0);

        var minutes = 0;
        await _server.PassTimeUntilAsync(() => ++minutes == 10);

        await call.RequestStream.WriteAsync(new(), _server.Limit);
        Assert.True(await call.ResponseStream.MoveNext());
    }

    /// <summary>Bug: five bytes that claim a long message took a megabyte, on each of 8,192 streams.</summary>
    [Fact]
    public async Task Peer_that_only_claims_a_long_message_takes_no_memory()
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var reading = ReadAllAsync(EchoServer.Prefix(EchoServer.LengthMax));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
        await Assert.ThrowsAsync<RpcException>(() => reading);
    }

    [Fact]
    [FuzzTarget(typeof(RequestReader))]
    public void Decoder_survives_malformed_gRPC_frames() =>
        DecoderFuzz.RunStreams<RpcException>(
            [
                [.. EchoServer.Prefix(7), .. "message"u8],
                [.. EchoServer.Prefix(1), 1, .. EchoServer.Prefix(0)],
            ],
            static async bytes => await ReadAllAsync(bytes)
        );

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>Takes message by message, as the library does. It fails if it is given a part of one.</summary>
    private static async Task ReadAllAsync(byte[] body)
    {
        using var claim = new BudgetClaim(new ByteBudget(1 << 20), client: null, bytesFree: 0);
        var reader = new RequestReader(
            PipeReader.Create(new ReadOnlySequence<byte>(body)),
            new MethodLimits(Each, MethodType.DuplexStreaming, EchoServer.LengthMax),
            claim,
            TimeProvider.System
        );
        while ((await reader.ReadAsync()).Buffer is { IsEmpty: false } unread)
        {
            reader.AdvanceTo(
                unread.GetPosition(5 + System.Buffers.Binary.BinaryPrimitives.ReadInt32BigEndian(unread.FirstSpan[1..]))
            );
        }
    }
}
