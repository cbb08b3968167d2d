using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.AntiEntropy;
using Praetor.Agent.Local;
using Praetor.Agent.Proxies;
using Praetor.Agent.Tests.AntiEntropy;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.Proxies;

/// <summary>What configuration entries say about the agent's proxies, as a server returns it.</summary>
public sealed class ProxyConfigLoopTests : IServerLink
{
    private readonly SimWorld _world = new(seed: 4);
    private readonly LocalState _local = new();
    private readonly ProxyConfigLoop _proxies;
    private readonly List<TaskCompletionSource> _waiting = [];
    private RpcError? _error;
    private string _protocol = "http";
    private ulong _index = 7;

    public ProxyConfigLoopTests() =>
        _proxies = new ProxyConfigLoop(
            _local,
            this,
            "dc1",
            static entry => entry.Token,
            _world,
            new Jitter(new Random(1)),
            NullLogger<ProxyConfigLoop>.Instance
        );

    [Fact]
    public void Registering_an_ordinary_service_does_not_merge_the_proxy_configurations_again()
    {
        var view = LocalView.Empty.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") });
        Assert.Equal(LocalView.Empty.ProxyVersion, view.WithoutService("web").ProxyVersion);
    }

    [Fact]
    public void A_proxy_follows_the_config_entries() =>
        Run(async () =>
        {
            Add("web-sidecar", "web");
            Assert.True(_local.View.AwaitsCentralConfig);
            await _proxies.SettleAsync(TimeSpan.FromSeconds(7), CancellationToken.None);
            Assert.Equal("http", ReadProtocol("web-sidecar"));

            _local.Change(static view => view.With(view.Services["web-sidecar"] with { IsInSync = true }));
            Change("grpc");
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal("grpc", ReadProtocol("web-sidecar"));
            Assert.Equal(["web-sidecar"], _local.View.UnsyncedServices);
        });

    [Fact]
    public void Proxies_with_equal_registrations_cost_one_query_and_none_when_they_are_gone() =>
        Run(async () =>
        {
            for (var i = 0; i < 50; i++)
            {
                Add("web-sidecar" + i, "web");
            }

            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Single(_waiting);

            _local.Change(static view => view.ProxyIds.Aggregate(view, static (rest, id) => rest.WithoutService(id)));
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Empty(_waiting);
        });

    /// <summary>
    /// Bug: each registration merged all proxies again. The first one is changed in place here, which only a merge
    /// would show.
    /// </summary>
    [Fact]
    public void Registering_a_proxy_does_not_merge_the_configurations_of_other_proxies_again() =>
        Run(async () =>
        {
            var config = new SortedList<string, object?>();
            Add("one", "web", config);
            await _proxies.SettleAsync(TimeSpan.FromSeconds(7), CancellationToken.None);

            config["protocol"] = "tcp";
            Add("two", "web", config);
            await Task.Delay(TimeSpan.FromSeconds(1), _world);

            Assert.Equal(("http", "tcp"), (ReadProtocol("one"), ReadProtocol("two")));
        });

    /// <summary>Bug: the queries of one service had one hash, so each was compared with all others.</summary>
    [Fact]
    public void Hash_code_of_a_proxy_query_depends_on_its_upstreams()
    {
        var queries = "abc".Select(static it => new ProxyQuery(
            ServiceConfigRequest.For("web", new() { Upstreams = [new() { DestinationName = $"{it}" }] })
        ));

        Assert.NotEqual(1, queries.DistinctBy(static it => it.GetHashCode()).Count());
    }

    [Fact]
    public void Without_a_leader_a_proxy_waits_and_its_client_does_not_wait_forever() =>
        Run(async () =>
        {
            _error = RpcError.NoLeader;
            Add("web-sidecar", "web");
            await _proxies.SettleAsync(TimeSpan.FromSeconds(7), CancellationToken.None);
            Assert.True(_local.View.AwaitsCentralConfig);

            _error = null;
            await Task.Delay(TimeSpan.FromMinutes(1), _world);
            Assert.Equal("http", ReadProtocol("web-sidecar"));
        });

    /// <summary>
    /// Bug: a sidecar whose agent had started during an outage waited for up to a minute after the servers were back.
    /// </summary>
    [Fact]
    public void Waiting_proxy_gets_its_configuration_as_soon_as_a_server_joins() =>
        Run(async () =>
        {
            _error = RpcError.NoLeader;
            Add("web-sidecar", "web");
            await Task.Delay(TimeSpan.FromMinutes(3), _world);

            _error = null;
            _proxies.ServerJoined();
            await Task.Delay(TimeSpan.FromMilliseconds(10), _world);

            Assert.Equal("http", ReadProtocol("web-sidecar"));
        });

    [Fact]
    public void Proxy_is_registered_without_central_config_if_its_token_cannot_read_config_entries() =>
        Run(async () =>
        {
            _error = RpcError.PermissionDenied;
            Add("web-sidecar", "web");
            await _proxies.SettleAsync(TimeSpan.FromSeconds(7), CancellationToken.None);
            Assert.False(_local.View.AwaitsCentralConfig);
            Assert.Null(ReadProtocol("web-sidecar"));
        });

    [Fact]
    public void Proxy_that_waits_for_its_configuration_is_not_synced_even_with_a_check()
    {
        Add("web-sidecar", "web");
        var view = _local.Change(static view =>
            view.With(new CheckEntry { Check = AntiEntropySimulation.Check("c", "web-sidecar") })
        );
        var tokens = new SyncTokens("", "", "");
        var node = new LocalNode
        {
            Id = "",
            Name = "own",
            Datacenter = "dc1",
            Address = "10.0.0.1",
            TaggedAddresses = new SortedList<string, string>(),
            Meta = new SortedList<string, string>(),
            Locality = null,
            IsServer = false,
        };

        Assert.Null(SyncPlan.PlanStep(PendingSync.ForService("web-sidecar"), view, node, tokens));
        Assert.Null(SyncPlan.PlanStep(PendingSync.ForCheck("c"), view, node, tokens));
    }

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var query = Assert.IsType<ServiceConfigRequest>(request);
        Assert.Equal(("dc1", "web"), (query.Datacenter, query.Name));
        if (_error is null && query.MinQueryIndex >= _index)
        {
            var changed = Waiting.NewSignal();
            _waiting.Add(changed);
            try
            {
                await Waiting.ForAsync(changed, query.MaxQueryTime.ToTimeSpan(), _world, cancellationToken);
            }
            finally
            {
                _waiting.Remove(changed);
            }
        }

        return _error is { } error
            ? error
            : (TReply)
                (object)
                    new ServiceConfigResponse
                    {
                        Index = _index,
                        ProxyConfig = new SortedList<string, object?> { ["protocol"] = _protocol },
                    };
    }

    private void Change(string protocol)
    {
        _protocol = protocol;
        _index++;
        _waiting.ForEach(static changed => changed.TrySetResult());
    }

    private void Add(string id, string destination, SortedList<string, object?>? config = null)
    {
        var proxy = new ConnectProxyConfig { DestinationServiceName = destination, Config = config };
        _local.Change(view =>
            view.With(
                new ServiceEntry
                {
                    Service = AntiEntropySimulation.Service(id) with
                    {
                        Kind = ServiceKinds.ConnectProxy,
                        Proxy = proxy,
                    },
                    RegisteredProxy = proxy,
                    AwaitsCentralConfig = true,
                }
            )
        );
    }

    private object? ReadProtocol(string id) =>
        _local.View.Service(id)?.Service.Proxy.Config?.GetValueOrDefault("protocol");

    private void Run(Func<Task> test) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                var running = _proxies.RunAsync(stopping.Token);
                await test();
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
                Assert.Empty(_waiting);
            },
            TimeSpan.FromHours(1)
        );
}
