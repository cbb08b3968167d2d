using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Limits;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Praetor.Rpc.Yamux;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Rpc.Tests.Pool;

/// <summary>
/// Goal: the connections for probes and for vital calls harm no call that the ordinary connection could carry. Method:
/// the test accepts each connection itself, and decides whether to serve it.
/// </summary>
public sealed class SeparateConnectionTests : IServerLink, IRemoteServers, IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new(TimeSpan.FromMinutes(1));
    private readonly TimerClock _clock = new();
    private readonly List<Task> _loops = [];
    private readonly ServerConnections _connections;
    private readonly ServerAddress _server;

    public SeparateConnectionTests()
    {
        _listener.Start();
        _server = new ServerAddress("s1", "dc1", $"{_listener.LocalEndpoint}", UsesTls: false);
        var dialer = new ServerDialer(static () => new PortTls(), TimeProvider.System);
        _connections = new(dialer, this, TimeSpan.FromDays(1), _clock, NullLogger<ServerConnections>.Instance)
        {
            GetLockedKeys = static () => new(),
        };
    }

    /// <summary>Bug: behind a wrong MTU, the probe blocked the ordinary connection, on which small calls had worked.</summary>
    [Fact]
    public async Task Probe_that_never_arrives_does_not_delay_an_ordinary_call()
    {
        var probe = ProbeAsync();
        using var blocked = await _listener.AcceptSocketAsync(_stop.Token);

        var write = WriteAsync(KvOp.Set);
        await ServeNextAsync();

        Assert.True((await write).Value);
        Assert.False(probe.IsCompleted);
    }

    [Fact]
    public async Task Connection_of_the_probe_is_opened_again_although_it_is_in_use()
    {
        _loops.Add(_connections.RunAsync(_stop.Token));
        var first = ProbeAsync();
        await ServeNextAsync();
        await first;
        var old = _loops[^1];

        // The clock then stands still while the new connection opens, so that no timeout competes with the real sockets.
        await ProbeUntilAsync(TimeSpan.FromSeconds(120));
        Assert.False(_listener.Pending());
        await ProbeUntilAsync(TimeSpan.FromSeconds(130));
        await ServeNextAsync();

        // The server sees the close in real time. A probe meanwhile could open a third connection, which has no server.
        while (!old.IsCompleted)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            await Task.WhenAny(old, Task.Delay(10, _stop.Token));
            _stop.Token.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Bug: closing waited for the timeout of the ping, which is forever on a clock that stands still.</summary>
    [Fact]
    public async Task Closing_does_not_wait_for_the_first_ping_of_a_connection()
    {
        var acquire = WriteAsync(KvOp.Lock);
        using var silent = await _listener.AcceptSocketAsync(_stop.Token);

        await _connections.DisposeAsync().AsTask().WaitAsync(_stop.Token);

        await Assert.ThrowsAsync<ObjectDisposedException>(() => acquire);
    }

    /// <summary>Bug: a firewall for new connections deposed a leader whose established connections all worked.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Server_without_new_connections_passes_its_probes_only_while_ordinary_calls_work(bool hasOrdinary)
    {
        _loops.Add(_connections.RunAsync(_stop.Token));
        var probe = ProbeAsync();
        await ServeNextAsync();
        await probe;
        if (hasOrdinary)
        {
            var write = WriteAsync(KvOp.Set);
            await ServeNextAsync();
            await write;
        }

        _listener.Stop();
        var passes = true;
        while (passes && (!hasOrdinary || _clock.GetElapsedTime(0) < TimeSpan.FromMinutes(10)))
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            passes = (await ProbeAsync()).Error is null && (!hasOrdinary || (await WriteAsync(KvOp.Set)).Value);
        }

        Assert.Equal(hasOrdinary, passes);
    }

    /// <summary>Bug: no session could be created at a leader that kept its connections but accepted no new ones.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Lock_uses_the_ordinary_connection_if_the_reserved_one_does_not_open(bool isClosed)
    {
        var write = WriteAsync(KvOp.Set);
        await ServeNextAsync();
        await write;

        var acquire = WriteAsync(KvOp.Lock);
        using var reserved = await _listener.AcceptSocketAsync(_stop.Token);
        if (isClosed)
        {
            reserved.Close();
        }
        else
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.True((await acquire).Value);
        Assert.True(isClosed || (await WriteAsync(KvOp.Lock)).Value, "The next call does not wait for the same dial.");
    }

    /// <summary>Bug: renewals waited for nine seconds behind large replies, and sessions expired.</summary>
    [Fact]
    public async Task Lock_does_not_wait_behind_the_calls_on_the_ordinary_connection()
    {
        var write = WriteAsync(KvOp.Set);
        using var busy = await _listener.AcceptSocketAsync(_stop.Token);

        var acquire = WriteAsync(KvOp.Lock);
        await ServeNextAsync();

        Assert.True((await acquire).Value);
        Assert.False(write.IsCompleted);
    }

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _connections.DisposeAsync();
        await Task.WhenAll(_loops).ContinueWith(static _ => { }, TaskScheduler.Default);
        _listener.Dispose();
        _stop.Dispose();
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        new(
            new object[] { true, new ProbeReply(), new EmptyReply() }
                .OfType<TReply>()
                .Single()
        );

    ValueTask<RpcResult<TReply>> IRemoteServers.CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException("These tests make no gRPC call.");

    private Task<RpcResult<ProbeReply>> ProbeAsync() =>
        _connections.CallAsync(_server, StatusMethods.Probe, ProbeRequest.Padded, _stop.Token).AsTask();

    private async Task ProbeUntilAsync(TimeSpan end)
    {
        while (_clock.GetElapsedTime(0) < end)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            Assert.Null((await ProbeAsync()).Error);
        }
    }

    private Task<RpcResult<bool>> WriteAsync(string operation) =>
        _connections.CallAsync(_server, KvMethods.Apply, new KvsRequest { Op = operation }, _stop.Token).AsTask();

    private async Task ServeNextAsync() => _loops.Add(ServeAsync(await _listener.AcceptSocketAsync(_stop.Token)));

    private async Task ServeAsync(Socket socket)
    {
        await using var connection = new NetworkStream(socket, ownsSocket: true);
        await connection.ReadExactlyAsync(new byte[1], _stop.Token);
        var session = new YamuxSession(connection, isClient: false, TimeProvider.System);
        var queue = FairQueue.CreateForProcess(TimeProvider.System);
        var calls = new CallServer(this, static _ => true, new(queue, IPAddress.Loopback, null, TimeProvider.System));
        List<Task> running = [session.RunAsync(_stop.Token)];
        while (await session.AcceptAsync(_stop.Token) is { } stream)
        {
            running.Add(calls.ServeAsync(stream, _stop.Token));
        }

        await Task.WhenAll(running);
    }
}
