using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Dns.Listeners;
using Praetor.Dns.Messages;
using Praetor.Dns.Tests.Fakes;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Dns.Tests.Listeners;

public sealed class DnsServerTests : IAsyncDisposable
{
    private static readonly TimeSpan TimeoutMax = TimeSpan.FromSeconds(10);

    private readonly FakeCatalog _catalog = new();
    private readonly List<Exception> _faults = [];
    private readonly Background _background;
    private readonly DnsServer _server;

    public DnsServerTests()
    {
        _catalog.Add("a", "10.1.0.1", "web", 80, HealthStatus.Passing);
        _background = new Background(NullLogger<Background>.Instance, (_, fault) => _faults.Add(fault));
        _server = Create(new IPEndPoint(IPAddress.Loopback, 0));
        _server.Start(_background);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync().AsTask().WaitAsync(TimeoutMax);
        Assert.Empty(_faults);
    }

    [Fact]
    public async Task Queries_over_UDP_get_responses()
    {
        using var client = Connect(SocketType.Dgram);
        for (ushort id = 1; id <= 20; id++)
        {
            await client.SendAsync(Client.Query("web.service.consul", RecordType.A, id: id));

            var response = await ReceiveAsync(client);

            Assert.Equal(id, response.Id);
            Assert.Equal(["web.service.consul. 0 A 10.1.0.1"], response.Answers);
        }
    }

    /// <summary>
    /// Bug: the RPC of a UDP query stayed queued at a slow server for a minute, long after the resolver had given up.
    /// </summary>
    [Fact]
    public async Task RPC_of_a_UDP_query_is_cancelled_when_the_client_has_given_up()
    {
        var (clock, link) = (new TimerClock(), new SilentLink());
        await using var server = new DnsServer(
            [new IPEndPoint(IPAddress.Loopback, 0)],
            Client.Settings,
            link,
            Client.Seams with
            {
                Time = clock,
            }
        );
        server.Start(_background);
        using var client = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        await client.SendToAsync(Client.Query("web.service.consul", RecordType.A), server.BoundAddresses[0]);
        var call = await link.Called.Task;

        // The test cannot see when the listener sets its timer, so it moves the clock until the call ends.
        for (var round = 0; round < 6000 && !call.IsCompleted; round++)
        {
            clock.Advance(TimeSpan.FromSeconds(10));
            await Task.WhenAny(call, Task.Delay(10));
        }

        Assert.True(call.IsCanceled);
    }

    /// <summary>
    /// Bug: the kernel chose the source, and a connected client, as resolvers are, dropped the response.
    /// </summary>
    [Theory]
    [InlineData("0.0.0.0")]
    [InlineData("::")]
    public async Task Wildcard_listener_responds_from_the_address_that_received_the_query(string wildcard)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux is asked for the address.");
        await using var server = Create(new IPEndPoint(IPAddress.Parse(wildcard), 0));
        server.Start(_background);
        using var client = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        client.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await client.ConnectAsync(new IPEndPoint(IPAddress.Parse("127.0.5.53"), server.BoundAddresses[0].Port));

        await client.SendAsync(Client.Query("web.service.consul", RecordType.A));

        Assert.Equal(["web.service.consul. 0 A 10.1.0.1"], (await ReceiveAsync(client)).Answers);
    }

    [Fact]
    public async Task Many_queries_on_one_TCP_connection_get_responses_in_order()
    {
        using var client = Connect(SocketType.Stream);
        for (ushort id = 1; id <= 3; id++)
        {
            await client.SendAsync(Prefixed(Client.Query("web.service.consul", RecordType.Srv, id: id)));
        }

        for (ushort id = 1; id <= 3; id++)
        {
            Assert.Equal(id, (await ReceivePrefixedAsync(client)).Id);
        }
    }

    /// <summary>Bug: 512 connections of one client closed DNS over TCP to all others.</summary>
    [Fact]
    public async Task Client_at_its_limit_of_connections_blocks_no_other_client()
    {
        var greedy = new List<Socket>();
        try
        {
            for (var i = 0; i < 1100; i++)
            {
                greedy.Add(Connect(SocketType.Stream));
            }

            using var other = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            other.Bind(new IPEndPoint(IPAddress.Parse("127.0.5.99"), 0));
            await other.ConnectAsync(_server.BoundAddresses[0]);
            await other.SendAsync(Prefixed(Client.Query("web.service.consul", RecordType.A, id: 3)));

            Assert.Equal(3, (await ReceivePrefixedAsync(other)).Id);
        }
        finally
        {
            greedy.ForEach(static socket => socket.Dispose());
        }
    }

    [Fact]
    public async Task TCP_query_that_arrives_in_fragments_gets_a_response()
    {
        using var client = Connect(SocketType.Stream);
        foreach (var piece in Prefixed(Client.Query("web.service.consul", RecordType.A)).Chunk(5))
        {
            await client.SendAsync(piece);
        }

        Assert.Single((await ReceivePrefixedAsync(client)).Answers);
    }

    [Fact]
    public async Task Slow_response_of_a_server_delays_no_other_query()
    {
        using var waiting = Connect(SocketType.Dgram);
        using var other = Connect(SocketType.Dgram);
        var delay = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _catalog.Delay = delay;
        await waiting.SendAsync(Client.Query("web.service.consul", RecordType.A, id: 1));

        // Needs no server, so it gets a response though the others wait, whichever thread it comes to.
        await other.SendAsync(Client.Query("0a010001.addr.consul", RecordType.A, id: 2));
        Assert.Equal(2, (await ReceiveAsync(other)).Id);

        delay.SetResult();
        var response = await ReceiveAsync(waiting);
        Assert.Equal((1, 1), (response.Id, response.Answers.Count));
    }

    [Fact]
    public async Task Changed_settings_apply_to_the_next_query()
    {
        using var udp = Connect(SocketType.Dgram);
        using var tcp = Connect(SocketType.Stream);
        var query = Client.Query("a.node.other", RecordType.A);
        await udp.SendAsync(query);
        await tcp.SendAsync(Prefixed(query));
        Assert.Equal((5, 5), ((await ReceiveAsync(udp)).Code, (await ReceivePrefixedAsync(tcp)).Code));

        _server.Apply(Client.Settings with { Domain = "other" });

        await udp.SendAsync(query);
        await tcp.SendAsync(Prefixed(query));
        Assert.Equal((0, 0), ((await ReceiveAsync(udp)).Code, (await ReceivePrefixedAsync(tcp)).Code));
    }

    [Fact]
    public async Task Server_stops_without_waiting_for_pending_queries()
    {
        using var client = Connect(SocketType.Stream);
        _catalog.Delay = new TaskCompletionSource();
        await client.SendAsync(Prefixed(Client.Query("web.service.consul", RecordType.A)));

        await _server.StopAsync().AsTask().WaitAsync(TimeoutMax);
    }

    [Fact]
    public async Task Stopping_while_a_listener_begins_to_accept_throws_no_exception()
    {
        for (var round = 0; round < 200; round++)
        {
            await using var server = Create(new IPEndPoint(IPAddress.Loopback, 0));
            server.Start(_background);
            // The stop comes a little later each time, so that some come between the loop's look at its token and its
            // call.
            Thread.SpinWait(round * 20);
        }
    }

    [Fact]
    public void Port_chosen_by_the_system_is_bound_for_both_TCP_and_UDP()
    {
        // Of a thousand ports that the kernel chooses for TCP, about ten are among these.
        var anyPort = new IPEndPoint(IPAddress.Parse("127.0.53.1"), 0);
        var others = Enumerable.Range(0, 300).Select(_ => new UdpClient(anyPort)).ToList();
        try
        {
            for (var round = 0; round < 1000; round++)
            {
                using var sockets = DnsSockets.Open(anyPort, threads: 2);
                Assert.All(sockets.Udp, udp => Assert.Equal(sockets.Address, udp.LocalEndPoint));
            }
        }
        finally
        {
            others.ForEach(static other => other.Dispose());
        }
    }

    /// <summary>Bug: the idle timeout of 8 seconds also cancelled the lookup, and closed the connection.</summary>
    [Fact]
    public async Task TCP_query_has_its_own_timeout()
    {
        var (clock, link) = (new TimerClock(), new SilentLink());
        var seams = Client.Seams with { Time = clock };
        await using var server = new DnsServer([new IPEndPoint(IPAddress.Loopback, 0)], Client.Settings, link, seams);
        server.Start(_background);
        using var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(server.BoundAddresses[0]);
        await client.SendAsync(Prefixed(Client.Query("web.service.consul", RecordType.A)));
        var call = await link.Called.Task;

        clock.Advance(TimeSpan.FromSeconds(9));
        Assert.False(call.IsCompleted);

        clock.Advance(TimeSpan.FromSeconds(1));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call.WaitAsync(TimeoutMax));
    }

    [Fact]
    public async Task Start_on_an_address_in_use_fails_and_names_the_address()
    {
        var taken = _server.BoundAddresses[0];
        await using var second = Create(taken);

        var failure = Assert.Throws<IOException>(() => second.Start(_background));

        Assert.Contains(taken.ToString(), failure.Message, StringComparison.Ordinal);
    }

    private DnsServer Create(IPEndPoint address) => new([address], Client.Settings, _catalog, Client.Seams);

    private Socket Connect(SocketType type)
    {
        var socket = new Socket(
            AddressFamily.InterNetwork,
            type,
            type == SocketType.Dgram ? ProtocolType.Udp : ProtocolType.Tcp
        );
        socket.Connect(_server.BoundAddresses[0]);
        return socket;
    }

    private static async Task<Decoded> ReceiveAsync(Socket client)
    {
        var buffer = new byte[65535];
        var length = await client.ReceiveAsync(buffer).WaitAsync(TimeoutMax);
        return Decoded.Read(buffer.AsSpan(0, length));
    }

    private static async Task<Decoded> ReceivePrefixedAsync(Socket client)
    {
        var prefix = await ReceiveAsync(client, 2);
        return Decoded.Read(await ReceiveAsync(client, BinaryPrimitives.ReadUInt16BigEndian(prefix)));
    }

    private static async Task<byte[]> ReceiveAsync(Socket client, int length)
    {
        var buffer = new byte[length];
        for (var received = 0; received < length; )
        {
            var count = await client.ReceiveAsync(buffer.AsMemory(received)).AsTask().WaitAsync(TimeoutMax);
            Assert.NotEqual(0, count);
            received += count;
        }

        return buffer;
    }

    private static byte[] Prefixed(byte[] message) => [(byte)(message.Length >> 8), (byte)message.Length, .. message];

    /// <summary>A server that never responds.</summary>
    private sealed class SilentLink : IServerLink
    {
        /// <summary>Gets the task of the first call.</summary>
        public TaskCompletionSource<Task> Called { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            var call = Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
            Called.TrySetResult(call);
            await call;
            return RpcError.NoLeader;
        }
    }
}
