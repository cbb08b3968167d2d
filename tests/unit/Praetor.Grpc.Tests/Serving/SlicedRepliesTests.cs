using Google.Protobuf;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Grpc.Tests.Serving;

/// <summary>With a token, the echo counts its requests and sends its replies as xDS does.</summary>
public sealed class SlicedRepliesTests : IAsyncDisposable
{
    private readonly EchoServer _server = new();

    /// <summary>
    /// Bug: the routes of one token's services made a reply too large for the budget, and their callers got no routes
    /// at all.
    /// </summary>
    [Fact]
    public async Task Replies_of_any_length_arrive_while_the_budget_has_no_room_for_them()
    {
        using var other = new BudgetClaim(_server.Queue.Memory.Buffers, client: null, bytesFree: 0);
        Assert.True(other.TryResize(1 << 20));
        using var call = _server.Client.Each(TokenHeader.Build("a"), cancellationToken: _server.Limit);

        foreach (var length in (int[])[450_000, 0, .. Enumerable.Range(16_370, 20), .. Enumerable.Range(32_750, 20)])
        {
            var bytes = new byte[length];
            new Random(length).NextBytes(bytes);
            await call.RequestStream.WriteAsync(new() { Content = ByteString.CopyFrom(bytes) }, _server.Limit);
            Assert.True(await call.ResponseStream.MoveNext());
            Assert.Equal(bytes, call.ResponseStream.Current.Content.ToByteArray());
        }

        await call.RequestStream.CompleteAsync();
        Assert.False(await call.ResponseStream.MoveNext());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Call_ends_quietly_when_either_side_cancels_a_stalled_reply(bool isByServer)
    {
        using var cancelled = CancellationTokenSource.CreateLinkedTokenSource(_server.Limit);
        _server.Sending = isByServer ? cancelled.Token : _server.Limit;
        using var call = _server.Client.Each(
            TokenHeader.Build("a"),
            cancellationToken: isByServer ? _server.Limit : cancelled.Token
        );
        await call.RequestStream.WriteAsync(EchoServer.CreatePayload(450_000), _server.Limit);
        await call.ResponseHeadersAsync;

        await cancelled.CancelAsync();

        await _server.UntilAsync(() => _server.Measured["grpc.server.streams"] == 0);
        await Assert.ThrowsAsync<RpcException>(() => call.ResponseStream.MoveNext());
        Assert.Empty(_server.Lines);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
