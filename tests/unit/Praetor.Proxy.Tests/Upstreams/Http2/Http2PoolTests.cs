using System.Net;
using System.Net.Sockets;
using Envoy.Config.Cluster.V3;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Tests.Loopback;
using Praetor.Proxy.Upstreams;
using Praetor.Proxy.Upstreams.Http2;
using Xunit;

namespace Praetor.Proxy.Tests.Upstreams.Http2;

/// <summary>The test takes the place of an application with a low limit of concurrent streams.</summary>
public sealed class Http2PoolTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Http2Pool _pool;
    private readonly Host _host;

    public Http2PoolTests()
    {
        _listener.Start();
        var proxy = new TestTables();
        Assert.Null(proxy.Put<Cluster>("api", "{'name':'api','connectTimeout':'60s'}"));
        _host = new Host(Assert.IsType<UpstreamCluster>(proxy.Tables.FindCluster("api")), _listener.LocalEndpoint);
        _pool = new Http2Pool(new ProxyLog("test", NullLogger.Instance, proxy.Clock), TimeProvider.System);
    }

    /// <summary>Bug: the request waited for the silent connection until its timeout.</summary>
    [Fact]
    public async Task Request_that_waits_for_a_silent_connection_takes_a_freed_stream()
    {
        var first = new Http2Stream(charge: null);
        var opening = OpenAsync(first);
        using var served = await AcceptAsync();
        await SendSettingsAsync(served, streamsMax: 1);
        var connection = await opening;
        var waiting = OpenAsync(new Http2Stream(charge: null));
        using var silent = await AcceptAsync();

        lock (connection.Gate)
        {
            connection.Session.Reset(first, new OperationCanceledException());
        }

        Assert.Same(connection, await waiting);
    }

    [Fact]
    public async Task New_connection_that_allows_no_stream_is_closed()
    {
        var opening = OpenAsync(new Http2Stream(charge: null));
        using var socket = await AcceptAsync();

        await SendSettingsAsync(socket, streamsMax: 0);

        await Assert.ThrowsAsync<RefusedStreamException>(() => opening);
        await using var stream = new NetworkStream(socket);

        // The idle timeout would close the connection too, but only later.
        await stream.CopyToAsync(Stream.Null).WaitAsync(UpstreamClient.IdleTimeMax - TimeSpan.FromSeconds(10));
    }

    public void Dispose()
    {
        _pool.Dispose();
        _listener.Dispose();
    }

    private async Task<Http2Connection> OpenAsync(Http2Stream stream)
    {
        using var headers = new HeaderBlock();
        var head = new Http2RequestHead(headers, EndsStream: true, IsWebSocket: false);
        return await _pool.OpenAsync(_host, stream, head, CancellationToken.None).AsTask().WithinDeadline("a stream");
    }

    private Task<Socket> AcceptAsync() => _listener.AcceptSocketAsync().WithinDeadline("a connection");

    private static async Task SendSettingsAsync(Socket socket, byte streamsMax)
    {
        var bytes = new byte[Frame.HeaderLength + 6];
        new Frame(FrameType.Settings, FrameFlags.None, 0, [0, 3, 0, 0, 0, streamsMax]).WriteTo(bytes);
        await socket.SendAsync(bytes);
    }
}
