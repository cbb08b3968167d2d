using System.Net;
using System.Net.Sockets;
using Praetor.Proxy.Tests.Loopback;
using Praetor.Proxy.Upstreams.Http2;
using Xunit;

namespace Praetor.Proxy.Tests.Http;

/// <summary>The test is both the HTTP/2 client and the HTTP/2 application of a running proxy.</summary>
public sealed class SharedConnectionTests : IDisposable
{
    private const string Grpc = "content-type: application/grpc";
    private const int SmallBudget = 4 << 20;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private NetworkStream? _accepted;

    public SharedConnectionTests() => _listener.Start();

    /// <summary>Bug: Tomcat closed the connection, because each body ended with a separate empty frame.</summary>
    [Theory]
    [InlineData("Content-Length: 2\r\n\r\n{}")]
    [InlineData("Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n1\r\n}\r\n0\r\n\r\n")]
    public async Task Body_of_an_HTTP1_client_ends_with_its_last_data_frame(string rest)
    {
        await using var proxy = await StartAsync();
        var sending = (await proxy.ConnectAsAsync("api")).SendAsync($"POST / HTTP/1.1\r\nHost: web\r\n{rest}");
        var application = await AcceptAsync();

        var data = await application.ReadAsync(FrameType.Data);

        Assert.Equal((2, true), (data.Payload.Length, data.EndsStream));
        await application.SendHeadersAsync(1, endsStream: true, ":status: 200");
        Assert.Equal(200, await sending);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Body_of_an_HTTP2_client_ends_with_its_last_data_frame_unless_trailers_follow(bool hasTrailers)
    {
        await using var proxy = await StartAsync();
        var (client, application) = await OpenAsync(proxy, endsStream: false);

        await client.SendAsync(FrameType.Data, 1, [1, 2], hasTrailers ? FrameFlags.None : FrameFlags.EndStream);
        if (hasTrailers)
        {
            await client.SendHeadersAsync(1, endsStream: true, "x-sum: 1", "x-sum: 2");
        }

        var last = await application.ReadAsync(static it => it.EndsStream);
        Assert.Equal(hasTrailers ? ["x-sum: 1", "x-sum: 2"] : [], last.Headers);
        Assert.True(hasTrailers || last.Payload is [1, 2]);
    }

    /// <summary>Bug: grpcio closed the connection, because it could not decode the joined binary values.</summary>
    [Fact]
    public async Task Repeated_headers_stay_separate_except_for_cookies()
    {
        await using var proxy = await StartAsync();
        var client = await ConnectAsync(proxy);

        await client.PostAsync(1, endsStream: true, "a-bin: YQ", "a-bin: Yg", "cookie: a=1", "cookie: b=2");

        var head = await (await AcceptAsync()).ReadAsync(FrameType.Headers);
        Assert.Equal(
            ["a-bin: YQ", "a-bin: Yg"],
            head.Headers.Where(static it => it.StartsWith("a-bin", StringComparison.Ordinal))
        );
        Assert.Contains("cookie: a=1; b=2", head.Headers);
    }

    /// <summary>Bug: the client got a reset, which gRPC reports as INTERNAL.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Grpc_stream_ends_with_unavailable_only_if_its_service_has_died(bool dies)
    {
        await using var proxy = await StartAsync();
        var (client, application) = await OpenAsync(proxy, endsStream: false, Grpc);
        await application.SendHeadersAsync(1, endsStream: false, ":status: 200", Grpc);
        await client.ReadAsync(FrameType.Headers);

        if (dies)
        {
            _accepted?.Close();
        }
        else
        {
            await application.SendAsync(FrameType.Reset, 1, [0, 0, 0, 2]);
        }

        var end = await client.ReadAsync(static it => it.EndsStream || it.Type == FrameType.Reset);
        Assert.Equal(dies, end.Headers.Contains("grpc-status: 14"));
    }

    /// <summary>Bug: the proxy closed the connection, and with it the streams of all other clients.</summary>
    [Fact]
    public async Task Unread_responses_are_reset_while_a_quiet_stream_continues()
    {
        await using var proxy = await StartAsync(SmallBudget);
        var (client, application) = await OpenAsync(proxy, endsStream: true);
        var slow = await OpenStreamsAsync(client, application, count: 60);

        await FillAsync(application, slow);

        Assert.Contains((await client.ReadAsync(FrameType.Reset)).StreamId, slow);
        await application.SendHeadersAsync(1, endsStream: true, ":status: 204");
        Assert.Contains(":status: 204", (await client.ReadAsync(static it => it.StreamId == 1)).Headers);
        await proxy.StopAsync();
        proxy.AssertLogged("reset a stream from 127.0.0.1");
    }

    [Fact]
    public async Task New_stream_is_refused_before_an_open_stream_is_reset()
    {
        await using var proxy = await StartAsync(SmallBudget);
        var (client, _) = await OpenAsync(proxy, endsStream: true);

        // These streams need a little less than the budget, even if none is refused.
        for (var id = 3; id < 2 * 160; id += 2)
        {
            await client.PostAsync(id, endsStream: true);
        }

        Assert.Equal([0, 0, 0, 7], (await client.ReadAsync(FrameType.Reset)).Payload);
    }

    /// <summary>Bug: the proxy logged a malformed body for each upload on a connection that had ended.</summary>
    [Fact]
    public async Task Upload_whose_connection_ends_is_not_logged_as_malformed()
    {
        await using var proxy = await StartAsync();
        var socket = await proxy.ConnectAsAsync("api");
        var client = await Http2Peer.StartClientAsync(socket.Stream);
        await client.PostAsync(1, endsStream: false);
        var application = await AcceptAsync();
        await application.ReadAsync(FrameType.Headers);
        await OpenStreamsAsync(client, application, count: 50, endsStream: false);

        socket.Dispose();

        await application.ReadAsync(FrameType.Reset);
        await proxy.StopAsync();
        Assert.DoesNotContain("malformed", proxy.LogText(), StringComparison.Ordinal);
    }

    /// <summary>Bug: Kestrel closed an idle connection at once, and refused the call that was on its way.</summary>
    [Fact]
    public async Task Stream_that_crosses_the_announcement_of_a_shutdown_is_served()
    {
        await using var proxy = await StartAsync();
        var client = await ConnectAsync(proxy);

        proxy.RetireConnections();

        Assert.Equal([0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 0], (await client.ReadAsync(FrameType.GoAway)).Payload);
        await client.PostAsync(1, endsStream: true);
        Assert.Equal(1, (await (await AcceptAsync()).ReadAsync(FrameType.Headers)).StreamId);
    }

    public void Dispose()
    {
        _accepted?.Dispose();
        _listener.Dispose();
    }

    private static async Task<Http2Peer> ConnectAsync(TestProxy proxy) =>
        await Http2Peer.StartClientAsync((await proxy.ConnectAsAsync("api")).Stream);

    /// <summary>Opens one stream at a time, so that each stream has the same ID on both connections.</summary>
    private static async Task<List<int>> OpenStreamsAsync(
        Http2Peer client,
        Http2Peer application,
        int count,
        bool endsStream = true
    )
    {
        var ids = Enumerable.Range(1, count).Select(static it => (2 * it) + 1).ToList();
        foreach (var id in ids)
        {
            await client.PostAsync(id, endsStream);
            await application.ReadAsync(FrameType.Headers);
        }

        return ids;
    }

    /// <summary>Sends as much of each response as its first window allows.</summary>
    private static async Task FillAsync(Http2Peer application, List<int> ids)
    {
        foreach (var id in ids)
        {
            await application.SendHeadersAsync(id, endsStream: false, ":status: 200");
            foreach (var piece in new byte[Http2Stream.DefaultWindow].Chunk(Frame.PayloadLengthMax))
            {
                await application.SendAsync(FrameType.Data, id, piece);
            }
        }
    }

    private Task<TestProxy> StartAsync(long? memoryMax = null) =>
        TestProxy.StartAsync(
            new ProxyConfig("public-listener-http2") { Upstream = (IPEndPoint)_listener.LocalEndpoint },
            memoryMax: memoryMax
        );

    /// <summary>Returns when the stream 1 has reached the application.</summary>
    private async Task<(Http2Peer Client, Http2Peer Application)> OpenAsync(
        TestProxy proxy,
        bool endsStream,
        params string[] headers
    )
    {
        var client = await ConnectAsync(proxy);
        await client.PostAsync(1, endsStream, headers);
        var application = await AcceptAsync();
        await application.ReadAsync(FrameType.Headers);
        return (client, application);
    }

    private async Task<Http2Peer> AcceptAsync()
    {
        var socket = await _listener.AcceptSocketAsync().WithinDeadline("a connection from the proxy");
        socket.NoDelay = true;
        _accepted = new NetworkStream(socket, ownsSocket: true);
        return await Http2Peer.StartServerAsync(_accepted);
    }
}
