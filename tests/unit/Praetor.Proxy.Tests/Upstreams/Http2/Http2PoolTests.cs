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
    private readonly CountingClock _clock = new();
    private readonly Http2Pool _pool;
    private readonly Host _host;

    public Http2PoolTests()
    {
        _listener.Start();
        var proxy = new TestTables();
        Assert.Null(proxy.Put<Cluster>("api", "{'name':'api','connectTimeout':'60s'}"));
        _host = new Host(Assert.IsType<UpstreamCluster>(proxy.Tables.FindCluster("api")), _listener.LocalEndpoint);
        _pool = new Http2Pool(new ProxyLog("test", NullLogger.Instance, proxy.Clock), _clock);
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

    /// <summary>Bug: each dial woke all waiting requests, which searched all connections and set a timer again.</summary>
    [Fact]
    public async Task Each_new_connection_wakes_only_the_request_that_has_waited_longest()
    {
        var openings = Enumerable.Range(0, 30).Select(_ => OpenAsync(new Http2Stream(charge: null))).ToList();
        List<Socket> sockets = [];

        foreach (var opening in openings)
        {
            sockets.Add(await AcceptAsync());
            await SendSettingsAsync(sockets[^1], streamsMax: 1);
            await opening;
        }

        // Each connection has a timer for its idle time.
        Assert.Equal(openings.Count, _clock.TimerCount);
        sockets.ForEach(static it => it.Dispose());
    }

    [Fact]
    public async Task Cancelled_request_leaves_its_place_to_the_next_request()
    {
        using var cancellation = new CancellationTokenSource();
        var cancelled = OpenAsync(new Http2Stream(charge: null), cancellation.Token);
        var stream = new Http2Stream(charge: null);
        var opening = OpenAsync(stream);
        using var socket = await AcceptAsync();

        cancellation.Cancel();
        await SendSettingsAsync(socket, streamsMax: 1);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        await opening;
        Assert.Equal(1, stream.Id);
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

    private async Task<Http2Connection> OpenAsync(Http2Stream stream, CancellationToken cancellationToken = default)
    {
        using var headers = new HeaderBlock();
        var head = new Http2RequestHead(headers, EndsStream: true, IsWebSocket: false);
        return await _pool.OpenAsync(_host, stream, head, cancellationToken).AsTask().WithinDeadline("a stream");
    }

    private Task<Socket> AcceptAsync() => _listener.AcceptSocketAsync().WithinDeadline("a connection");

    private static async Task SendSettingsAsync(Socket socket, byte streamsMax)
    {
        var bytes = new byte[Frame.HeaderLength + 6];
        new Frame(FrameType.Settings, FrameFlags.None, 0, [0, 3, 0, 0, 0, streamsMax]).WriteTo(bytes);
        await socket.SendAsync(bytes);
    }

    private sealed class CountingClock : TimeProvider
    {
        private int _timerCount;

        public int TimerCount => Volatile.Read(ref _timerCount);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Increment(ref _timerCount);
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
