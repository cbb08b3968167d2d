using Grpc.Core;
using Xunit;

namespace Praetor.Grpc.Tests.Serving;

public sealed class GrpcApplicationTests : IAsyncDisposable
{
    private readonly EchoServer _server = new();

    /// <summary>Bug: a client that disconnected with 4,000 calls open caused 4,000 errors with stack traces.</summary>
    [Theory]
    [InlineData("/test.Echo/Once")]
    [InlineData("/test.Echo/Each")]
    public async Task Client_that_disconnects_within_its_request_is_not_an_error(string path)
    {
        var call = _server.SendAsync(path, EchoServer.Prefix(100_000), isEnded: false);
        await _server.UntilAsync(() => _server.Queue.Memory.Buffers.Held > 0);

        await _server.DisconnectAsync();

        await _server.UntilAsync(() => _server.Queue.Memory.Buffers.Held == 0);
        Assert.Empty(_server.Lines);
        Assert.False(call.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Unexpected_exception_is_logged_and_its_text_is_not_sent()
    {
        var failed = await Assert.ThrowsAsync<RpcException>(async () =>
            await _server.Client.OnceAsync(new() { Bug = "secret" })
        );

        Assert.Equal(
            (StatusCode.Internal, "Internal error; see the server's log"),
            (failed.StatusCode, failed.Status.Detail)
        );
        Assert.Equal("secret", Assert.Single(_server.Lines).Exception?.Message);
    }

    [Theory]
    [InlineData("/subscribe.StateChangeSubscription/Subscribe", "12 unknown service subscribe.StateChangeSubscription")]
    [InlineData("/%C3%A4%0A/Method", "12 unknown service ä\n")]
    [InlineData("/hashicorp.consul.internal.operator.OperatorService/TransferLeader", "2 100 % of ä\n")]
    public async Task Status_message_survives_its_encoding_in_a_header(string path, string status) =>
        Assert.Equal(status, await _server.SendAsync(path, EchoServer.Prefix(0)));

    [Fact]
    public async Task Memory_pressure_rejects_new_streams_and_then_closes_some()
    {
        var streams = Enumerable
            .Range(0, 100)
            .Select(_ => _server.Client.Streamed(new(), cancellationToken: _server.Limit))
            .ToList();
        await _server.UntilAsync(() => _server.Queue.Clients.Sum(static it => it.OpenCount) == 100);

        _server.Queue.Pressure.Update(0.83, _server.Queue.Clients);
        using var further = _server.Client.Streamed(new(), cancellationToken: _server.Limit);
        var rejected = await Assert.ThrowsAsync<RpcException>(() => further.ResponseStream.MoveNext());
        Assert.Equal(StatusCode.ResourceExhausted, rejected.StatusCode);
        await _server.Client.OnceAsync(new());

        _server.Queue.Pressure.Update(0.87, _server.Queue.Clients);
        await _server.UntilAsync(() => _server.Measured["grpc.server.streams"] < 90);
        streams.ForEach(static stream => stream.Dispose());
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
