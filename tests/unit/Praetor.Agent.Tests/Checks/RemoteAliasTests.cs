using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Agent.Tests.AntiEntropy;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Services;
using Praetor.ServerCalls;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Tokens;
using Xunit;

namespace Praetor.Agent.Tests.Checks;

/// <summary>Alias checks of services and nodes that belong to other agents.</summary>
public sealed class RemoteAliasTests : IServerLink
{
    private readonly SimWorld _world = new(seed: 4);
    private readonly LocalState _local = new();
    private readonly AliasChecks _aliases;
    private readonly List<TaskCompletionSource> _waiting = [];
    private readonly List<HealthCheck> _checks = [];
    private ulong _index = 7;
    private bool _fails;
    private Node? _node = new() { Name = "other" };

    public RemoteAliasTests()
    {
        var wake = new WakeSignal(_world);
        var runner = new CheckRunner(
            _local,
            [],
            new CheckSettings
            {
                UpdateInterval = TimeSpan.Zero,
                OutputMax = 4096,
                DiscardOutput = false,
                RemovalMin = TimeSpan.Zero,
                ReapInterval = TimeSpan.FromSeconds(30),
            },
            _world,
            new Random(1),
            NullLogger<CheckRunner>.Instance
        );
        _aliases = new AliasChecks(
            _local,
            runner,
            "own",
            static entry => entry.Token,
            OpenTokens.Resolver(this, _world),
            _world,
            new RemoteNodes(this, "dc1", NullLogger<RemoteNodes>.Instance).Watch(
                wake.Raise,
                _world,
                new Jitter(new Random(1))
            ),
            wake
        );
    }

    [Fact]
    public void An_alias_of_another_node_follows_the_checks_of_its_service_and_of_the_node() =>
        Run(async () =>
        {
            Set("node", "", HealthStatus.Passing);
            Set("web-check", "web", HealthStatus.Passing);
            Set("db-check", "db", HealthStatus.Critical);
            Add("a", "web");
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal((HealthStatus.Passing, "All checks passing."), ReadState("a"));

            Set("web-check", "web", HealthStatus.Critical);
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal((HealthStatus.Critical, "Aliased check \"web-check\" failing: "), ReadState("a"));

            Set("web-check", "web", HealthStatus.Passing);
            Set("node", "", HealthStatus.Warning);
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal((HealthStatus.Warning, "Aliased check \"node\" failing: "), ReadState("a"));
        });

    /// <summary>Bug: a reload made an alias check pass while the critical check of its service was missing.</summary>
    [Fact]
    public void Alias_is_not_evaluated_until_a_reload_is_complete() =>
        Run(async () =>
        {
            using (_local.Pause())
            {
                Add("a", "");
                await Task.Delay(TimeSpan.FromSeconds(1), _world);
                Assert.Equal(HealthStatus.Critical, ReadState("a").Status);
            }

            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal(HealthStatus.Passing, ReadState("a").Status);
        });

    [Fact]
    public void An_alias_of_a_service_that_the_other_node_does_not_have_is_critical() =>
        Run(async () =>
        {
            Add("a", "web");
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal((HealthStatus.Critical, "Service web could not be found on node other"), ReadState("a"));
        });

    [Fact]
    public void Any_number_of_aliases_of_a_node_cost_one_query_and_none_when_they_are_gone() =>
        Run(async () =>
        {
            for (var i = 0; i < 100; i++)
            {
                Add("a" + i, "");
            }

            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Single(_waiting);
            Assert.All(_local.View.LiveChecks, static entry => Assert.Equal("No checks found.", entry.Check.Output));

            _local.Change(static view =>
                view.LiveChecks.Aggregate(view, static (rest, entry) => rest.WithoutCheck(entry.Check.CheckID))
            );
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Empty(_waiting);
        });

    [Fact]
    public void An_alias_is_critical_while_no_server_responds_and_follows_again_afterwards() =>
        Run(async () =>
        {
            Set("node", "", HealthStatus.Passing);
            Add("a", "");
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            _fails = true;
            Set("node", "", HealthStatus.Warning);
            await Task.Delay(TimeSpan.FromMilliseconds(100), _world);
            Assert.Equal(HealthStatus.Passing, ReadState("a").Status);
            await Task.Delay(TimeSpan.FromMinutes(10), _world);
            Assert.Equal(HealthStatus.Critical, ReadState("a").Status);

            // The servers were restored from an older snapshot meanwhile.
            _fails = false;
            _index = 2;
            await Task.Delay(TimeSpan.FromMinutes(3), _world);
            Assert.Equal(HealthStatus.Warning, ReadState("a").Status);
        });

    /// <summary>Bug: the removal of a dead node made the services that depend on it healthy.</summary>
    [Fact]
    public void An_alias_of_a_missing_node_is_critical() =>
        Run(async () =>
        {
            _node = null;
            Add("a", "");
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal(HealthStatus.Critical, ReadState("a").Status);
            Assert.StartsWith("Node other does not exist", ReadState("a").Output, StringComparison.Ordinal);
        });

    /// <summary>Bug: the service of the other node was looked for on this one.</summary>
    [Fact]
    public void Alias_of_the_local_node_follows_a_node_check_that_is_an_alias_of_a_remote_node() =>
        Run(async () =>
        {
            Set("web-check", "web", HealthStatus.Passing);
            Add("inner", "web");
            Add("a", "", node: "own");
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal(HealthStatus.Passing, ReadState("a").Status);

            Set("web-check", "web", HealthStatus.Warning);
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.Equal(HealthStatus.Warning, ReadState("a").Status);
        });

    /// <summary>Bug: between two nodes that alias each other it grew with every write.</summary>
    [Fact]
    public void The_output_of_an_alias_is_bounded() =>
        Run(async () =>
        {
            Set("node", "", HealthStatus.Critical);
            _checks[0] = _checks[0] with { Output = new string('a', 100_000) };
            Add("a", "");
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.InRange(ReadState("a").Output.Length, 16_000, 17_000);
        });

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var query = Assert.IsType<NodeSpecificRequest>(request);
        Assert.Equal(("dc1", "other"), (query.Datacenter, query.Node));
        if (query.MinQueryIndex >= _index)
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

        return _fails ? new RpcError(RpcErrorCode.NoLeader, "No cluster leader")
            : typeof(TReply) == typeof(IndexedHealthChecks)
                ? (TReply)(object)new IndexedHealthChecks { Index = _index, HealthChecks = [.. _checks] }
            : (TReply)
                (object)
                    new IndexedNodeServiceList
                    {
                        NodeServices = new NodeServiceList
                        {
                            Node = _node,
                            Services =
                            [
                                .. _checks
                                    .Where(static check => check.ServiceID.Length > 0)
                                    .Select(static check => AntiEntropySimulation.Service(check.ServiceID)),
                            ],
                        },
                    };
    }

    /// <summary>Sets the status of a check of the other node, which ends the queries that wait for a change.</summary>
    private void Set(string id, string serviceId, string status)
    {
        _checks.RemoveAll(check => check.CheckID == id);
        _checks.Add(AntiEntropySimulation.Check(id, serviceId, status));
        _index++;
        _waiting.ForEach(static changed => changed.TrySetResult());
    }

    private void Add(string id, string service, string node = "other") =>
        _local.Change(view =>
            view.With(
                new CheckEntry
                {
                    Check = AntiEntropySimulation.Check(id, ""),
                    Type = new CheckType { AliasNode = node, AliasService = service },
                }
            )
        );

    private (string Status, string Output) ReadState(string id) =>
        (_local.View.Check(id)!.Check.Status, _local.View.Check(id)!.Check.Output);

    private void Run(Func<Task> test) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                var running = _aliases.RunAsync(stopping.Token);
                await test();
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
                Assert.Empty(_waiting);
            },
            TimeSpan.FromHours(1)
        );
}
