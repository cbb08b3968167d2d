using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Praetor.ServerCalls;
using Xunit;

namespace Praetor.Rpc.Tests.Pool;

public sealed class ServerConnectionsTests
{
    /// <summary>
    /// Bug: an agent without TLS was told "session shutdown" by servers that demand TLS, and nothing named TLS.
    /// </summary>
    [Fact]
    public async Task Server_that_closes_the_connection_without_a_response_may_demand_TLS()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var rejecting = RejectAsync(listener);
        await using var connections = Create();

        var result = await connections.CallAsync(
            new ServerAddress("s1", "dc1", $"{listener.LocalEndpoint}", UsesTls: true),
            KvMethods.Get,
            new KeyRequest(),
            CancellationToken.None
        );

        await rejecting;
        Assert.Equal(RpcErrorKind.LeaderUnavailable, result.Error?.Kind);
        Assert.StartsWith("session shutdown: ", result.Error?.Text, StringComparison.Ordinal);
        Assert.Contains("tls.internal_rpc.verify_incoming", result.Error?.Text, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: queries without a token used up the streams of the only connection; all other calls failed, and the down
    /// policy applied.
    /// </summary>
    [Fact]
    public async Task Call_gets_another_connection_when_waiting_queries_fill_the_first()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var server = new ServerAddress("s1", "dc1", $"{listener.LocalEndpoint}", UsesTls: false);
        await using var connections = Create(callsPerConnectionMax: 1);

        var waiting = Enumerable
            .Range(0, ServerConnections.ConnectionsMax - 1)
            .Select(_ => CallAsync(index: 1))
            .ToList();
        Assert.Equal(RpcErrorKind.RateLimited, await CallAsync(index: 1));
        waiting.Add(CallAsync(index: 0));
        await Task.WhenAll(waiting.Select(_ => RejectAsync(listener)));
        Assert.All(await Task.WhenAll(waiting), kind => Assert.Equal(RpcErrorKind.LeaderUnavailable, kind));

        async Task<RpcErrorKind?> CallAsync(ulong index) =>
            (
                await connections.CallAsync(
                    server,
                    KvMethods.Get,
                    new KeyRequest { MinQueryIndex = index },
                    CancellationToken.None
                )
            )
                .Error
                ?.Kind;
    }

    /// <summary>
    /// Bug: the confirmation of an agent's views waited behind the reads that only those views could have ended.
    /// </summary>
    [Theory]
    [InlineData(ServerConnections.BacklogMin, 0, 2)]
    [InlineData(ServerConnections.BacklogMin - 1, 0, 1)]
    [InlineData(ServerConnections.BacklogMin, 1, 1)]
    public async Task ServiceVersions_call_gets_its_own_connection_only_if_many_reads_are_pending(
        int reads,
        ulong index,
        int expectedConnections
    )
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var server = new ServerAddress("s1", "dc1", $"{listener.LocalEndpoint}", UsesTls: false);
        var dials = 0;
        var dialer = new ServerDialer(
            () =>
            {
                Interlocked.Increment(ref dials);
                return new PortTls();
            },
            TimeProvider.System
        );
        using var stop = new CancellationTokenSource();
        await using (var connections = Create(dialer, callTimeout: TimeSpan.FromHours(1)))
        {
            // The server never responds, so all calls stay open.
            var read = new KeyRequest { MinQueryIndex = index };
            List<Task> calls =
            [
                .. Enumerable
                    .Range(0, reads)
                    .Select(_ => connections.CallAsync(server, KvMethods.Get, read, stop.Token).AsTask()),
                connections.CallAsync(server, HealthMethods.ServiceVersions, new(), stop.Token).AsTask(),
            ];
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(calls));
        }

        Assert.Equal(expectedConnections, dials);
    }

    /// <summary>Bug: a client agent gave up on a healthy server, and started the query again without end.</summary>
    [Theory]
    [InlineData(1, 5)]
    [InlineData(10, 10)]
    public async Task Blocking_query_without_a_wait_time_may_last_for_the_default_query_time(
        int configured,
        int minutes
    )
    {
        await using var connections = Create(
            callTimeout: TimeSpan.Zero,
            defaultQueryTime: TimeSpan.FromMinutes(configured)
        );

        var timeout = connections.ComputeTimeout(new KeyRequest { MinQueryIndex = 1 });

        Assert.Equal(TimeSpan.FromMinutes(minutes) * 17 / 16, timeout);
    }

    /// <summary>
    /// Bug: <c>?index=1&amp;wait=1200h</c> ended with an ArgumentOutOfRangeException, and status 500.
    /// </summary>
    [Theory]
    [InlineData(1200 * 3600 * 1_000_000_000L)]
    [InlineData(long.MaxValue)]
    public async Task Query_may_ask_for_a_longer_wait_than_a_timer_takes(long nanoseconds)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var rejecting = RejectAsync(listener);
        await using var connections = Create();

        var result = await connections.CallAsync(
            new ServerAddress("s1", "dc1", $"{listener.LocalEndpoint}", UsesTls: false),
            KvMethods.Get,
            new KeyRequest { MinQueryIndex = 1, MaxQueryTime = new GoDuration(nanoseconds) },
            CancellationToken.None
        );

        await rejecting;
        Assert.Equal(RpcErrorKind.LeaderUnavailable, result.Error?.Kind);
    }

    /// <summary>
    /// After an orderly close, the kernel would keep sending the failed write. <see cref="FailedWriteTests"/> checks when
    /// a connection is reset.
    /// </summary>
    [Fact]
    public async Task Failed_write_to_a_silent_server_ends_with_a_TCP_reset()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await using var connections = Create();
        var server = new ServerAddress("s1", "dc1", $"{listener.LocalEndpoint}", UsesTls: false);
        using var caller = new CancellationTokenSource();
        var write = connections.CallAsync(server, KvMethods.Apply, new KvsRequest(), caller.Token).AsTask();
        using var connection = await listener.AcceptTcpClientAsync(deadline.Token);
        var stream = connection.GetStream();
        // These bytes are more than the connection's first byte and its yamux headers, so the write has been sent.
        await stream.ReadExactlyAsync(new byte[64], deadline.Token);
        var other = connections.CallAsync(server, KvMethods.Apply, new KvsRequest(), deadline.Token).AsTask();

        caller.Cancel();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => write);
        var end = await Assert.ThrowsAsync<IOException>(() => stream.CopyToAsync(Stream.Null, deadline.Token));
        Assert.Equal(SocketError.ConnectionReset, Assert.IsType<SocketException>(end.InnerException).SocketErrorCode);
        Assert.Contains("lost contact with server s1 ", (await other).Error?.Text, StringComparison.Ordinal);
    }

    private static ServerConnections Create(
        ServerDialer? dialer = null,
        TimeSpan? callTimeout = null,
        TimeSpan defaultQueryTime = default,
        int callsPerConnectionMax = int.MaxValue
    ) =>
        new(
            dialer ?? new ServerDialer(static () => new PortTls(), TimeProvider.System),
            new NoGrpc(),
            callTimeout ?? TimeSpan.FromSeconds(60),
            TimeProvider.System,
            NullLogger<ServerConnections>.Instance
        )
        {
            GetLockedKeys = static () => new(),
            DefaultQueryTime = defaultQueryTime,
            CallsPerConnectionMax = callsPerConnectionMax,
        };

    /// <summary>Reads what the connection is for, and closes it, as a server with verify_incoming does.</summary>
    private static async Task RejectAsync(TcpListener listener)
    {
        using var connection = await listener.AcceptTcpClientAsync();
        await connection.GetStream().ReadExactlyAsync(new byte[1]);
    }

    private sealed class NoGrpc : IRemoteServers
    {
        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            ServerAddress server,
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        ) => throw new NotSupportedException();
    }
}
