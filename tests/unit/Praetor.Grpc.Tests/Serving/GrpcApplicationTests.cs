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
    public async Task Client_that_disconnects_within_its_request_is_no_error(string path)
    {
        var call = _server.SendAsync(path, EchoServer.Prefix(100_000), isEnded: false);
        await _server.UntilAsync(() => _server.Budgets.Requests.Held > 0);

        await _server.DisconnectAsync();

        await _server.UntilAsync(() => _server.Budgets.Requests.Held == 0);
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
    public async Task Text_of_a_status_survives_a_header(string path, string status) =>
        Assert.Equal(status, await _server.SendAsync(path, EchoServer.Prefix(0)));

    [Fact]
    public async Task Address_that_has_its_share_of_streams_gets_no_more_but_may_still_call()
    {
        var streams = new List<AsyncServerStreamingCall<Payload>>();
        var refused = await Assert.ThrowsAsync<RpcException>(async () =>
        {
            do
            {
                streams.Add(_server.Client.Streamed(new(), cancellationToken: _server.Limit));
            } while (await streams[^1].ResponseStream.MoveNext());
        });

        Assert.Equal(
            (StatusCode.Unavailable, "too many calls from this address"),
            (refused.StatusCode, refused.Status.Detail)
        );
        Assert.Equal(64, _server.Measured["grpc.server.streams"]);
        await _server.Client.OnceAsync(new());
        streams.ForEach(static stream => stream.Dispose());
        await _server.UntilAsync(() => _server.Measured["grpc.server.streams"] == 0);
        Assert.Empty(_server.Lines);
    }

    [Fact]
    public async Task Address_that_has_its_share_of_calls_gets_no_more()
    {
        var calls = Enumerable.Range(0, 65).Select(_ => _server.SendAsync("/test.Echo/Once", [0], isEnded: false));

        Assert.Equal("14 too many calls from this address", await await Task.WhenAny(calls));
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
