using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Servers;
using Praetor.Agent.Streaming;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.Streaming;

/// <summary>
/// When stale reads are served from a view, in simulated time. The server's subscriptions are silent after their
/// snapshot.
/// </summary>
public sealed class StaleReadsTests : IServerLink, IRemoteSubscriptions
{
    private static readonly ServiceSpecificRequest Web = new() { ServiceName = "web", AllowStale = true };

    private readonly SimWorld _world = new(1);
    private CheckServiceNode[] _instances = [new()];
    private ServiceVersion _version = new() { Index = 5, Instances = 1 };
    private RpcError? _rejection;
    private int _confirmations;
    private int _subscriptions;

    [Fact]
    public void Catalog_and_ACL_write_methods_are_flagged_as_invalidating_views()
    {
        Assert.Equal(
            ["Catalog.Register", "Catalog.Deregister"],
            ServerMethods.All.Where(static it => it.ChangesCatalog).Select(static it => it.Name)
        );
        Assert.Equal(
            ServerMethods.All.Where(static it =>
                !it.IsRead
                && (
                    it.Name.StartsWith("ACL.", StringComparison.Ordinal)
                    || it.Name.StartsWith("Praetor.Team", StringComparison.Ordinal)
                )
            ),
            ServerMethods.All.Where(static it => it.MayChangeAcls)
        );
    }

    [Fact]
    public void Frequent_reads_are_served_from_a_subscription_that_ends_with_them() =>
        Run(async link =>
        {
            var reply = await ReadOftenAsync(link, Web);
            Assert.Equal((StreamedHealth.Streaming, 5UL, true), (reply.Backend, reply.Index, reply.KnownLeader));
            Assert.InRange(reply.LastContact.ToTimeSpan().TotalSeconds, 3, 4.1);
            Assert.Equal(0, (await ReadAsync(link, Web with { AllowStale = false })).Backend);
            Assert.Equal(0, (await ReadAsync(link, Web with { Token = "other" })).Backend);
            Assert.Equal(0, (await ReadAsync(link, Web with { MaxStaleDuration = GoDuration.FromSeconds(2) })).Backend);
            await PassAsync(15);
            Assert.Equal(0, _subscriptions);
        });

    [Theory]
    [InlineData(6, 1, null)]
    [InlineData(4, 1, null)]
    [InlineData(5, 2, null)]
    [InlineData(5, 1, "ACL not found")]
    public void View_is_bypassed_unless_a_server_confirms_its_version(ulong index, int instances, string? error) =>
        Run(async link =>
        {
            await ReadOftenAsync(link, Web);
            (_version, _rejection) = (
                new() { Index = index, Instances = instances },
                error is null ? null : RpcError.FromReply(error)
            );
            await PassAsync(2.01);
            Assert.Equal(0, (await ReadAsync(link, Web)).Backend);
        });

    [Theory]
    [InlineData("deny", 1, false)]
    [InlineData("deny", 30, true)]
    [InlineData("extend-cache", 1, true)]
    public void View_outlives_the_token_TTL_only_if_the_down_policy_extends_the_cache(
        string policy,
        int ttl,
        bool responds
    ) =>
        Run(
            async link =>
            {
                await ReadOftenAsync(link, Web);
                _rejection = new RpcError(RpcErrorCode.NoResponse, "did not respond in time");

                Assert.Equal(responds, (await ReadOftenAsync(link, Web)).Backend == StreamedHealth.Streaming);
            },
            new()
            {
                Enabled = true,
                DownPolicy = policy,
                TokenTtl = TimeSpan.FromSeconds(ttl),
            }
        );

    /// <summary>
    /// Bug: after a stall of the server, all reads went to that server, and kept it too busy to confirm the view again.
    /// </summary>
    [Fact]
    public void View_keeps_responding_with_its_true_age_while_confirmations_fail() =>
        Run(async link =>
        {
            await ReadOftenAsync(link, Web);
            _rejection = new RpcError(RpcErrorCode.NoResponse, "did not respond in time");

            // The server was 3 s behind its leader, and the reads take 4.5 s.
            var reply = await ReadOftenAsync(link, Web);

            Assert.Equal(StreamedHealth.Streaming, reply.Backend);
            Assert.InRange(reply.LastContact.ToTimeSpan().TotalSeconds, 7.5, 8.6);
            Assert.Equal(0, (await ReadAsync(link, Web with { MaxStaleDuration = GoDuration.FromSeconds(7) })).Backend);
        });

    [Fact]
    public void Read_after_a_registration_through_this_agent_goes_to_a_server() =>
        Run(async link =>
        {
            await ReadOftenAsync(link, Web);
            await link.CallAsync(CatalogMethods.Register, new(), CancellationToken.None);
            Assert.Equal(0, (await ReadAsync(link, Web)).Backend);
        });

    [Fact]
    public void Agent_probes_a_Consul_server_once_and_does_not_subscribe() =>
        Run(async link =>
        {
            _rejection = RpcError.FromReply("rpc: can't find service Praetor.ServiceVersions");
            Assert.Equal((0, 1, 0), ((await ReadOftenAsync(link, Web)).Backend, _confirmations, _subscriptions));
        });

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(1, 0, ServiceVersionsRequest.ServicesMax)]
    [InlineData(1, 1 << 20, 31)]
    public void Subscriptions_need_a_readable_instance_and_are_limited_in_number_and_bytes(
        int instances,
        int bytes,
        int expected
    ) =>
        Run(async link =>
        {
            _instances =
            [
                .. Enumerable.Repeat(
                    new CheckServiceNode { Checks = [new() { Output = new string('x', bytes) }] },
                    instances
                ),
            ];
            await Task.WhenAll(
                Enumerable.Range(0, 300).Select(it => ReadOftenAsync(link, Web with { Token = $"{it}" }))
            );
            Assert.Equal(expected, _subscriptions);
        });

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _confirmations += request is ServiceVersionsRequest ? 1 : 0;
        object reply = request switch
        {
            ServiceVersionsRequest when _rejection is not null => _rejection,
            ServiceVersionsRequest => new ServiceVersions
            {
                Services = [_version with { Name = "web" }],
                KnownLeader = true,
                LastContact = GoDuration.FromSeconds(3),
            },
            ServiceSpecificRequest => new IndexedCheckServiceNodes { Nodes = _instances },
            _ => new EmptyReply(),
        };
        return ValueTask.FromResult(reply is RpcError error ? error : RpcResult.Success((TReply)reply));
    }

    async IAsyncEnumerable<SubscriptionEvent> IRemoteSubscriptions.SubscribeAsync(
        ServerAddress server,
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        _subscriptions++;
        using var ended = cancellationToken.Register(() => _subscriptions--);
        yield return new InstancesChanged(5, [new InstanceChange(_instances[0], IsGone: false)]);
        yield return new SnapshotEnd(5);
        await Task.Delay(Timeout.InfiniteTimeSpan, _world, cancellationToken);
    }

    private void Run(Func<StaleReads, Task> test, Praetor.Acl.Tokens.AclSettings? acl = null) =>
        _world.Run(
            async () =>
            {
                using var metrics = new SharingMetrics(meters: null);
                using var views = new ServiceViews(
                    this,
                    static () => [new("a", "dc1", "a:8300", UsesTls: false)],
                    this,
                    default,
                    new Random(1),
                    _world,
                    NullLogger<ServiceViews>.Instance
                );
                var link = new StaleReads(this, views, "dc1", metrics, _world)
                {
                    TokenCheckAgeMax = StaleReads.ComputeTokenCheckAgeMax(acl ?? new()),
                };
                Task[] loops = [views.RunAsync(CancellationToken.None), link.RunAsync(CancellationToken.None)];
                await test(link);
                Assert.DoesNotContain(loops, static it => it.IsCompleted);
            },
            TimeSpan.FromHours(1)
        );

    private Task PassAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _world, CancellationToken.None);

    private async Task<IndexedCheckServiceNodes> ReadOftenAsync(StaleReads link, ServiceSpecificRequest request)
    {
        for (var read = 0; read < 45; read++)
        {
            await ReadAsync(link, request);
            await PassAsync(0.1);
        }

        return await ReadAsync(link, request);
    }

    private static async Task<IndexedCheckServiceNodes> ReadAsync(StaleReads link, ServiceSpecificRequest request) =>
        (await link.CallAsync(HealthMethods.ServiceNodes, request, CancellationToken.None)).Value;
}
