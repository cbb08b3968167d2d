using Grpc.Core;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Model.Acl;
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
/// Goal: only an ACL token with <c>service:write</c> on a proxy's identity gets the configuration, which contains the
/// private key of that identity. Method: a stream runs for a simulated minute against servers that filter nothing, so
/// the stream's own check must deny.
/// </summary>
public sealed class StreamAclTests
{
    private const string Secret = "11111111-2222-3333-4444-555555555555";

    private static readonly NodeService Gateway = new()
    {
        Kind = ServiceKinds.MeshGateway,
        ID = "p",
        Service = "gateway",
    };

    private static readonly NodeService Sidecar = new()
    {
        Kind = ServiceKinds.ConnectProxy,
        ID = "p",
        Service = "web-proxy",
        Proxy = new() { DestinationServiceName = "web" },
    };

    [Theory]
    [InlineData("""service "gateway" { policy = "write" }""", null)]
    [InlineData("""service_prefix "" { policy = "write" }""", null)]
    [InlineData("", StatusCode.PermissionDenied)]
    [InlineData("""service "gateway" { policy = "read" }""", StatusCode.PermissionDenied)]
    [InlineData("""operator = "write" mesh = "write" """, StatusCode.PermissionDenied)]
    [InlineData(
        """service "db" { policy = "write" } service "gateway" { policy = "read" }""",
        StatusCode.PermissionDenied
    )]
    [InlineData(
        """service_prefix "" { policy = "write" } service "gateway" { policy = "deny" }""",
        StatusCode.PermissionDenied
    )]
    // The ID of the instance is not its identity.
    [InlineData("""service "p" { policy = "write" }""", StatusCode.PermissionDenied)]
    public async Task Gateway_is_configured_only_for_a_token_that_may_write_its_service(string rules, StatusCode? end)
    {
        var outcome = await RunAsync(Gateway, rules, Secret);

        Assert.Equal((end, end is null), (outcome.End, outcome.HasResponse));
    }

    [Theory]
    [InlineData("""service "web" { policy = "write" }""", null)]
    [InlineData(
        """service "web-proxy" { policy = "write" } service "web" { policy = "read" }""",
        StatusCode.PermissionDenied
    )]
    public async Task Sidecar_requires_write_permission_on_its_destination_service(string rules, StatusCode? end)
    {
        var outcome = await RunAsync(Sidecar, rules, Secret);

        Assert.Equal((end, end is null ? "web" : ""), (outcome.End, outcome.Identity));
    }

    [Theory]
    [InlineData("", StatusCode.PermissionDenied)]
    [InlineData("unknown", StatusCode.Unauthenticated)]
    public async Task Stream_without_a_valid_token_gets_no_configuration(string secret, StatusCode end)
    {
        var outcome = await RunAsync(Gateway, """service "gateway" { policy = "write" }""", secret);

        Assert.Equal((end, false), (outcome.End, outcome.HasResponse));
    }

    /// <returns>
    /// The status is null if the stream is still open. The identity is empty unless the stream has accepted the proxy.
    /// </returns>
    private static async Task<(StatusCode? End, string Identity, bool HasResponse)> RunAsync(
        NodeService proxy,
        string rules,
        string secret
    )
    {
        var world = new SimWorld(seed: 1);
        var call = new ProxyCall();
        await using var lone = new LoneAgent(new TimerClock(), new Servers(world, proxy, rules), hasAcls: true);
        (StatusCode?, string, bool) outcome = default;
        world.Run(
            async () =>
            {
                var seams = new XdsSeams
                {
                    CountProxies = static () => 1,
                    HasIPv6 = false,
                    Time = world,
                    Random = new Random(1),
                    Loggers = NullLoggerFactory.Instance,
                };
                var server = new XdsServer(lone.Agent, seams);
                using var stream = new ProxyStream(server, secret);
                var first = await Task.WhenAny(
                    server.Tokens.RunAsync(CancellationToken.None),
                    server.Graph.RunAsync(CancellationToken.None),
                    stream.RunAsync(call, call, CancellationToken.None),
                    Task.Delay(TimeSpan.FromMinutes(1), world)
                );
                var end = first.Exception is { } failure ? Assert.IsType<RpcException>(failure.InnerException) : null;
                outcome = (end?.StatusCode, stream.Status?.Service ?? "", call.HasResponse);
            },
            limit: TimeSpan.FromHours(1)
        );
        return outcome;
    }

    /// <summary>Requests the clusters of the proxy <c>p</c> on another node, and keeps the call open.</summary>
    private sealed class ProxyCall : IAsyncStreamReader<DeltaRequest>, IServerStreamWriter<DeltaResponse>
    {
        private int _reads;

        public bool HasResponse { get; private set; }

        public WriteOptions? WriteOptions { get; set; }

        public DeltaRequest Current =>
            new()
            {
                TypeUrl = ResourceType.Cluster.Url(),
                Node = new()
                {
                    Id = "p",
                    Metadata = new() { Fields = { ["node_name"] = new() { Text = "beta" } } },
                },
            };

        public Task<bool> MoveNext(CancellationToken cancellationToken) =>
            _reads++ == 0 ? Task.FromResult(true) : new TaskCompletionSource<bool>().Task.WaitAsync(cancellationToken);

        public Task WriteAsync(DeltaResponse message) => WriteAsync(message, CancellationToken.None);

        public Task WriteAsync(DeltaResponse message, CancellationToken cancellationToken)
        {
            HasResponse = true;
            return Task.CompletedTask;
        }
    }

    /// <summary>Servers that know one ACL token with these rules, one proxy, and the root certificate.</summary>
    private sealed class Servers(TimeProvider time, NodeService proxy, string rules) : IServerLink
    {
        public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            if (request is QueryOptions { MinQueryIndex: > 0 })
            {
                await Task.Delay(TimeSpan.FromMinutes(5), time, cancellationToken);
            }

            var token = new AclToken { SecretID = Secret, Policies = [new() { ID = "policy" }] };
            object[] replies =
            [
                new AclTokenReply { Token = request is AclTokenReadRequest { TokenID: Secret } ? token : null },
                new AclPolicyBatchReply { Policies = [new() { ID = "policy", Rules = rules }] },
                new IndexedNodeServiceList { NodeServices = new() { Services = [proxy] } },
                new IndexedCARoots { TrustDomain = "a.consul", Roots = [new() { RootCert = TestRoots.Get("root") }] },
                new ConfigEntryResponse(),
            ];
            return replies.OfType<TReply>().FirstOrDefault() is { } reply
                ? RpcResult.Success(reply)
                : RpcError.Invalid("unknown");
        }
    }
}
