using Grpc.Core;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Grpc.Tests.Serving;

public sealed class ReplyWriterTests : IAsyncDisposable
{
    private static readonly Payload Large = EchoServer.CreatePayload(450_000);

    private readonly EchoServer _server = new();

    /// <summary>Bug: each of a thousand subscriptions that were never read held two copies of a large event.</summary>
    [Fact]
    public async Task Large_message_needs_room_in_the_budget_until_its_client_has_read_it()
    {
        using var other = new BudgetClaim(_server.Queue.Memory.Buffers, client: null, bytesFree: 0);
        Assert.True(other.TryResize(1 << 20));

        using var streamed = _server.Client.Streamed(Large, cancellationToken: _server.Limit);
        var rejections = new[]
        {
            await Assert.ThrowsAsync<RpcException>(() => streamed.ResponseStream.MoveNext()),
            await Assert.ThrowsAsync<RpcException>(async () => await _server.Client.OnceAsync(Large)),
        };
        var small = await _server.Client.OnceAsync(EchoServer.CreatePayload(1000));

        Assert.All(rejections, static it => Assert.Equal(StatusCode.ResourceExhausted, it.StatusCode));
        Assert.Equal(1000, small.Content.Length);

        other.Dispose();
        using var stalled = await StallAsync();
        Assert.True(await stalled.ResponseStream.MoveNext());
        Assert.Equal(Large, stalled.ResponseStream.Current);
        await _server.UntilAsync(() => _server.Queue.Memory.Buffers.Held == 0);
    }

    [Fact]
    public async Task Client_that_does_not_take_a_large_message_in_time_loses_its_call_but_not_its_connection()
    {
        using var stalled = await StallAsync();

        await _server.PassTimeUntilAsync(() => _server.Measured["grpc.server.streams"] == 0);

        await Assert.ThrowsAsync<RpcException>(() => stalled.ResponseStream.MoveNext());
        Assert.Equal(0, _server.Queue.Memory.Buffers.Held);
        Assert.Equal(Large, await _server.Client.OnceAsync(Large));
        Assert.Equal(1, _server.Measured["grpc.server.connection.count"]);
        Assert.Empty(_server.Lines);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>A call whose reply is being sent, and is not read.</summary>
    private async Task<AsyncDuplexStreamingCall<Payload, Payload>> StallAsync()
    {
        var call = _server.Client.Each(cancellationToken: _server.Limit);
        await call.RequestStream.WriteAsync(Large, _server.Limit);
        await _server.UntilAsync(() => _server.Queue.Memory.Buffers.Held > 2 * Large.Content.Length);
        return call;
    }
}
