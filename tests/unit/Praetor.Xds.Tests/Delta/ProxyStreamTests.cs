using Grpc.Core;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Simulation;
using Praetor.Xds.Delta;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

/// <summary>
/// The proxy sends one request. Without a <see cref="Gateway"/> it has the recovery token, no server is called and
/// nothing is sent.
/// </summary>
public sealed class ProxyStreamTests : IAsyncStreamReader<DeltaRequest>
{
    private const string Secret = LoneAgent.RecoverySecret;

    private readonly TimerClock _clock = new();
    private int _reads;

    DeltaRequest IAsyncStreamReader<DeltaRequest>.Current =>
        new()
        {
            TypeUrl = ResourceType.Cluster.Url(),
            Node = new() { Id = "p" },
        };

    /// <summary>Bug: the stream held its resources for as long as the connection lasted.</summary>
    [Theory]
    [InlineData(25, false)]
    [InlineData(35, true)]
    public async Task Stream_closes_if_the_proxy_does_not_read_a_small_response_in_time(int seconds, bool ends)
    {
        var (end, _) = await AfterAnHourAsync(new Gateway { Taking = TimeSpan.FromSeconds(seconds) });

        Assert.Equal(ends ? StreamEnds.Stalled.Message : null, end);
    }

    /// <summary>Bug: it held the last configuration.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Stream_releases_the_graph_nodes_of_a_proxy_that_is_gone(bool isDeregistered) =>
        Assert.Equal((null, !isDeregistered), await AfterAnHourAsync(new Gateway { IsDeregistered = isDeregistered }));

    /// <summary>Bug: idle streams of deregistered proxies kept all others from the server.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Stream_releases_the_session_of_a_proxy_that_is_gone(bool isDeregistered)
    {
        var gateway = new Gateway { IsDeregistered = isDeregistered };
        await AfterAnHourAsync(gateway);

        Assert.Equal(isDeregistered ? 2 : 1, gateway.SessionsLeft);
    }

    [Theory]
    [InlineData("beta", true)]
    [InlineData("", false)]
    public async Task Useless_server_closes_only_the_streams_of_other_nodes(string node, bool ends)
    {
        var (end, _) = await AfterAnHourAsync(new Gateway { NodeName = node, FaultAfter = TimeSpan.FromMinutes(1) });

        Assert.Equal(ends ? StreamEnds.ServerFaulty.Message : null, end);
    }

    Task<bool> IAsyncStreamReader<DeltaRequest>.MoveNext(CancellationToken cancellationToken) =>
        Task.FromResult(_reads++ == 0);

    private async Task<(string? End, bool FollowsRoots)> AfterAnHourAsync(Gateway gateway)
    {
        await using var lone = new LoneAgent(_clock, gateway, hasAcls: false);
        (string?, bool) outcome = default;
        gateway.World.Run(
            async () =>
            {
                using var fault = new CancellationTokenSource(gateway.FaultAfter, gateway.World);
                var server = CreateServer(lone, gateway.World, fault.Token);
                using var stream = new ProxyStream(server, Secret);
                var first = await Task.WhenAny(
                    server.Graph.RunAsync(CancellationToken.None),
                    stream.RunAsync(gateway, gateway, CancellationToken.None),
                    Task.Delay(TimeSpan.FromHours(1), gateway.World)
                );
                gateway.SessionsLeft = Enumerable
                    .Range(0, 3)
                    .Count(it => server.Sessions?.TryOpen($"q{it}", static () => { }) is not null);
                outcome = (first.Exception?.InnerException?.Message, !gateway.RootsReleased.IsCancellationRequested);
            },
            TimeSpan.FromDays(1)
        );
        return outcome;
    }

    private static XdsServer CreateServer(LoneAgent lone, TimeProvider time, CancellationToken fault) =>
        new(
            lone.Agent,
            new XdsSeams
            {
                CountProxies = static () => 1,
                ReadNextFault = () => fault,
                HasIPv6 = false,
                Time = time,
                Random = new Random(1),
                Loggers = NullLoggerFactory.Instance,
            }
        );

    /// <summary>
    /// A mesh gateway of the catalog, and servers that know only it and the roots, in simulated time.
    /// </summary>
    private sealed class Gateway : IAsyncStreamReader<DeltaRequest>, IServerStreamWriter<DeltaResponse>, IServerLink
    {
        private int _reads;

        public SimWorld World { get; } = new(1);

        /// <summary>Empty for a proxy of the server's own node.</summary>
        public string NodeName { get; init; } = "beta";

        public TimeSpan Taking { get; init; }

        /// <summary>After a minute.</summary>
        public bool IsDeregistered { get; init; }

        public TimeSpan FaultAfter { get; init; } = Timeout.InfiniteTimeSpan;

        public CancellationToken RootsReleased { get; private set; }

        public int SessionsLeft { get; set; }

        public WriteOptions? WriteOptions { get; set; }

        public DeltaRequest Current =>
            new()
            {
                TypeUrl = ResourceType.Cluster.Url(),
                Node = new()
                {
                    Id = "p",
                    Metadata = new() { Fields = { ["node_name"] = new() { Text = NodeName } } },
                },
            };

        public Task<bool> MoveNext(CancellationToken cancellationToken) =>
            _reads++ == 0 ? Task.FromResult(true) : new TaskCompletionSource<bool>().Task.WaitAsync(cancellationToken);

        public Task WriteAsync(DeltaResponse message) => throw new NotSupportedException();

        public Task WriteAsync(DeltaResponse message, CancellationToken cancellationToken) =>
            Task.Delay(Taking, World, cancellationToken);

        public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            var isFirst = request is not QueryOptions { MinQueryIndex: > 0 };
            await Task.Delay(TimeSpan.FromMinutes(isFirst ? 0 : 1), World, cancellationToken);
            if (
                new IndexedCARoots { TrustDomain = "a.consul", Roots = [new() { RootCert = TestRoots.Get("root") }] }
                is TReply roots
            )
            {
                RootsReleased = cancellationToken;
                return roots;
            }

            if (new ConfigEntryResponse() is TReply noEntry)
            {
                return noEntry;
            }

            var service = new NodeService
            {
                ID = "p",
                Service = "p",
                Kind = ServiceKinds.MeshGateway,
            };
            var node = new NodeServiceList { Services = IsDeregistered && !isFirst ? [] : [service] };
            return new IndexedNodeServiceList { NodeServices = node } is TReply reply
                ? RpcResult.Success(reply)
                : RpcError.Invalid("unknown");
        }
    }
}
