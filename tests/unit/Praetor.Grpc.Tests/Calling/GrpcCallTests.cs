using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Calling;
using Praetor.Grpc.Services;
using Praetor.Grpc.Serving;
using Praetor.Grpc.Tests.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Praetor.ServerCalls;
using Praetor.TestKit.Metrics;
using Xunit;

namespace Praetor.Grpc.Tests.Calling;

/// <summary>Our gRPC client against our server port, over real connections.</summary>
public sealed class GrpcCallTests : IAsyncLifetime, IServerLink, ISubscriptions
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _cancelled = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Measurements _measured = new();
    private readonly GrpcClient _client;
    private GrpcServer? _grpc;
    private ServerPort? _port;
    private Task? _running;
    private ServerAddress _address = new("alpha", "dc1", "", UsesTls: false);

    public GrpcCallTests() =>
        _client = new GrpcClient(
            new ServerDialer(static () => new PortTls(), TimeProvider.System),
            TimeSpan.FromSeconds(30),
            TimeSpan.FromSeconds(20),
            _measured
        );

    [Fact]
    public async Task Client_and_server_report_metrics_for_open_calls()
    {
        string[] open = ["grpc.client.connections", "grpc.server.connections", "grpc.server.streams"];
        await foreach (var _ in Subscribe("endless"))
        {
            Assert.Equal([1, 1, 1], open.Select(name => _measured[name]));
            break;
        }

        _client.Dispose();
        while (open.Any(name => _measured[name] != 0))
        {
            await Task.Delay(10, _stop.Token);
        }

        Assert.Equal(1, _measured["grpc.server.stream.count"]);
    }

    [Fact]
    public async Task Subscription_delivers_every_event_and_the_status_at_its_end()
    {
        var events = new List<SubscriptionEvent>();
        await foreach (var it in Subscribe("web"))
        {
            events.Add(it);
        }

        var change = Assert.IsType<InstancesChanged>(events[0]);
        Assert.Equal((7UL, "web"), (change.Index, change.Changes[0].Instance.Service?.Service));
        Assert.Equal(new SnapshotEnd(7), events[1]);
        Assert.Equal(new SubscriptionEnd(CallStatus.MustReset), events[2]);
    }

    /// <summary>
    /// Bug: the message was made before the budget rejected it, so a transaction of 11 KB cost a gigabyte.
    /// </summary>
    [Fact]
    public async Task Batch_above_the_size_limit_of_agents_is_not_encoded()
    {
        var end = Assert.IsType<SubscriptionEnd>(await Subscribe("huge").LastAsync(_stop.Token));

        Assert.Equal(new CallStatus(CallCode.ResourceExhausted, "the changes of one write are too long"), end.Status);
    }

    [Fact]
    public async Task Subscription_that_the_client_leaves_ends_at_the_server()
    {
        await foreach (var _ in Subscribe("endless"))
        {
            break;
        }

        await _cancelled.Task.WaitAsync(Limit);
    }

    [Fact]
    public async Task Cancelled_subscription_throws_instead_of_ending()
    {
        using var cancel = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
        {
            await foreach (var it in _client.SubscribeAsync(_address, new() { Key = "endless" }, cancel.Token))
            {
                Assert.IsType<InstancesChanged>(it);
                cancel.Cancel();
            }
        });
    }

    [Fact]
    public async Task Subscription_whose_connection_breaks_ends_as_unavailable()
    {
        var events = new List<SubscriptionEvent>();
        await foreach (var it in _client.SubscribeAsync(_address, new() { Key = "endless" }, CancellationToken.None))
        {
            events.Add(it);
            _stop.Cancel();
        }

        Assert.Equal(CallCode.Unavailable, Assert.IsType<SubscriptionEnd>(events[^1]).Status.Code);
    }

    [Fact]
    public async Task Call_to_a_stopped_server_fails_as_unavailable()
    {
        _address = _address with { Address = "127.0.0.1:1" };
        var end = Assert.IsType<SubscriptionEnd>(await FirstAsync("web"));

        var transfer = await _client.CallAsync(
            _address,
            OperatorMethods.TransferLeader,
            new() { ID = "b" },
            _stop.Token
        );

        Assert.Equal(CallCode.Unavailable, end.Status.Code);
        Assert.Equal(RpcErrorKind.Unavailable, transfer.Error?.Kind);
    }

    [Fact]
    public async Task Leadership_is_transferred_with_the_callers_token()
    {
        var done = await _client.CallAsync(
            _address,
            OperatorMethods.TransferLeader,
            new() { ID = "b", Token = "secret" },
            _stop.Token
        );
        var rejected = await _client.CallAsync(
            _address,
            OperatorMethods.TransferLeader,
            new() { ID = "b" },
            _stop.Token
        );

        Assert.Null(done.Error);
        Assert.Equal(RpcError.PermissionDenied, rejected.Error);
    }

    /// <summary>With the headers as Consul's agents write them.</summary>
    [Fact]
    public async Task Trust_bundles_are_a_blocking_query_with_its_options_and_its_index_in_the_headers()
    {
        using var handler = new SocketsHttpHandler
        {
            ConnectCallback = async (_, cancellationToken) =>
            {
                var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(IPEndPoint.Parse(_address.Address), cancellationToken);
                await socket.SendAsync(new[] { (byte)ConnectionKind.Grpc }, cancellationToken);
                return new NetworkStream(socket, ownsSocket: true);
            },
        };
        using var channel = GrpcChannel.ForAddress("http://server", new() { HttpHandler = handler });
        var options = new Metadata
        {
            { "x-consul-token", "secret" },
            { "min-query-index", "7" },
            { "max-query-time", "10m0s" },
            { "allow-stale", "true" },
        };

        using var call = new Praetor.Grpc.Protos.PeeringService.PeeringServiceClient(
            channel
        ).TrustBundleListByServiceAsync(new(), options, cancellationToken: _stop.Token);

        Assert.Equal((8UL, "8"), ((await call).Index, (await call.ResponseHeadersAsync).GetValue("index")));
    }

    public ValueTask InitializeAsync()
    {
        var queue = FairQueue.CreateForProcess(TimeProvider.System);
        _grpc = new GrpcServer(
            ServerPortServices.Create(this, new NoDataplanes(), this),
            queue,
            TimeProvider.System,
            NullLoggerFactory.Instance,
            _measured
        );
        var address = FreeAddress();
        _address = _address with { Address = address.ToString() };
        _port = new ServerPort(
            new ServerPortOptions
            {
                Address = address,
                LinkFor = _ => this,
                Raft = static (_, _) => Task.CompletedTask,
                Grpc = _grpc.ServeAsync,
                Queue = queue,
            },
            TimeProvider.System,
            NullLogger<ServerPort>.Instance
        );
        _port.Bind();
        _running = _port.RunAsync(_stop.Token);
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        _stop.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running!.WaitAsync(Limit)); // Set before each test.
        _port?.Dispose();
        _grpc?.Dispose();
        _measured.Dispose();
        _stop.Dispose();
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult(
            request is RaftPeerRequest { ID: "b", Token: "secret" }
                ? (RpcResult<TReply>)(object)(RpcResult<EmptyReply>)new EmptyReply()
            : request
                is TrustBundleQuery
                {
                    Token: "secret",
                    AllowStale: true,
                    MaxQueryTime.Nanoseconds: 600_000_000_000
                } query
                ? (RpcResult<TReply>)
                    (object)RpcResult.Success(new IndexedTrustBundles { Index = query.MinQueryIndex + 1 })
            : RpcError.PermissionDenied
        );

    async IAsyncEnumerable<SubscriptionEvent> ISubscriptions.SubscribeAsync(
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var instance = new CheckServiceNode
        {
            Node = new Node { Name = "n1" },
            Service = new NodeService { Service = request.Key },
        };
        yield return new InstancesChanged(7, [new InstanceChange(instance, IsGone: false)]);
        if (request.Key == "huge")
        {
            var large = instance with { Checks = [new HealthCheck { Output = new string('x', 1 << 20) }] };
            yield return new InstancesChanged(8, [.. Enumerable.Repeat(new InstanceChange(large, IsGone: false), 100)]);
        }

        if (request.Key == "endless")
        {
            try
            {
                await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
            }
            finally
            {
                _cancelled.TrySetResult();
            }
        }

        yield return new SnapshotEnd(7);
        yield return new SubscriptionEnd(CallStatus.MustReset);
    }

    private static IPEndPoint FreeAddress()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return (IPEndPoint)socket.LocalEndPoint!; // It is bound.
    }

    private IAsyncEnumerable<SubscriptionEvent> Subscribe(string service) =>
        _client.SubscribeAsync(
            _address,
            new SubscribeRequest { Topic = SubscriptionTopic.ServiceHealth, Key = service },
            _stop.Token
        );

    private async Task<SubscriptionEvent?> FirstAsync(string service)
    {
        await foreach (var it in Subscribe(service))
        {
            return it;
        }

        return null;
    }
}
