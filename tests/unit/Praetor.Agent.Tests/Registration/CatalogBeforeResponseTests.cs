using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Drains;
using Praetor.Agent.Membership;
using Praetor.Agent.Registration;
using Praetor.Agent.Telemetry;
using Praetor.Agent.Tests.AntiEntropy;
using Praetor.Agent.Tests.Checks;
using Praetor.Agent.Tests.RemoteExecution;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Services;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Signing;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Tokens;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>
/// Goal: when the agent has responded to a registration, a report or a maintenance request, the catalog
/// has the change. Method: a whole agent over a naive catalog whose responses take some milliseconds, looked at right
/// after each call.
/// </summary>
public sealed class CatalogBeforeResponseTests
{
    private static readonly ServiceDefinition Web = new()
    {
        Name = "web",
        Port = 80,
        Check = new CheckType { Ttl = GoDuration.FromSeconds(3600) },
    };

    private readonly SimWorld _world = new(seed: 11);
    private readonly FakeCatalog _catalog;

    public CatalogBeforeResponseTests() => _catalog = new FakeCatalog(_world.Random, _world);

    [Fact]
    public void Every_change_of_a_client_is_in_the_catalog_when_it_gets_a_response() =>
        Live(async registrar =>
        {
            Assert.Null(await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None));
            Assert.True(_catalog.Services.ContainsKey("web"));
            Assert.Equal(HealthStatus.Critical, _catalog.Checks["service:web"].Status);

            foreach (var status in new[] { HealthStatus.Passing, HealthStatus.Warning, HealthStatus.Critical })
            {
                Assert.Null(await registrar.ReportAsync("service:web", status, "", CancellationToken.None));
                Assert.Equal(status, _catalog.Checks["service:web"].Status);
            }

            var check = new CheckDefinition
            {
                Type = new CheckType { Name = "c", Ttl = GoDuration.FromSeconds(3600) },
            };
            Assert.Null(await registrar.RegisterCheckAsync(check, "", CancellationToken.None));
            Assert.True(_catalog.Checks.ContainsKey("c"));
            Assert.Null(await registrar.DeregisterCheckAsync("c", CancellationToken.None));
            Assert.False(_catalog.Checks.ContainsKey("c"));

            await registrar.SetNodeMaintenanceAsync(true, "", "", CancellationToken.None);
            Assert.True(_catalog.Checks.ContainsKey(Maintenance.NodeCheckId));
            await registrar.SetNodeMaintenanceAsync(false, "", "", CancellationToken.None);
            Assert.False(_catalog.Checks.ContainsKey(Maintenance.NodeCheckId));
            await registrar.SetServiceMaintenanceAsync("web", true, "", "", CancellationToken.None);
            Assert.True(_catalog.Checks.ContainsKey(Maintenance.FormatCheckId("web")));

            Assert.Null(await registrar.DeregisterServiceAsync("web", CancellationToken.None));
            Assert.Empty(_catalog.Services);
            Assert.Empty(_catalog.Checks);
        });

    [Fact]
    public void Without_a_leader_the_response_comes_after_the_hold_timeout_and_the_sync_follows_later() =>
        Live(async registrar =>
        {
            _catalog.FailsWith = RpcErrorCode.NoLeader;
            _catalog.HoldsFor = TimeSpan.FromMinutes(10);
            var before = _world.Now;
            Assert.Null(await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None));
            Assert.Equal(TimeSpan.FromSeconds(7), _world.Now - before);
            Assert.Empty(_catalog.Services);

            _catalog.HoldsFor = TimeSpan.Zero;
            await Task.Delay(TimeSpan.FromMinutes(11), _world);
            Assert.True(_catalog.Services.ContainsKey("web"));
        });

    [Fact]
    public void A_client_that_disconnects_does_not_stop_its_change() =>
        Live(async registrar =>
        {
            using var connection = new CancellationTokenSource();
            var call = registrar.RegisterServiceAsync(Web, "", false, connection.Token).AsTask();
            connection.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call);
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            Assert.True(_catalog.Services.ContainsKey("web"));
        });

    [Fact]
    public void A_report_that_changes_nothing_writes_nothing_and_does_not_wait_for_a_leader() =>
        Live(async registrar =>
        {
            await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None);
            await registrar.ReportAsync("service:web", HealthStatus.Passing, "fine", CancellationToken.None);
            _catalog.Requests.Clear();
            var before = _world.Now;
            for (var i = 0; i < 100; i++)
            {
                await registrar.ReportAsync("service:web", HealthStatus.Passing, "fine", CancellationToken.None);
            }

            Assert.Empty(_catalog.Requests);
            Assert.Equal(before, _world.Now);
        });

    [Fact]
    public void Concurrent_registrations_are_written_at_the_same_time() =>
        Live(async registrar =>
        {
            var before = _world.Now;
            await Task.WhenAll(
                Enumerable
                    .Range(0, 300)
                    .Select(i =>
                        registrar
                            .RegisterServiceAsync(Web with { Name = "web" + i }, "", false, CancellationToken.None)
                            .AsTask()
                    )
            );
            Assert.Equal(300, _catalog.Services.Count);
            // Each request takes 1 to 20 ms: one after another they would take 3 s.
            Assert.InRange(_world.Now - before, TimeSpan.Zero, TimeSpan.FromMilliseconds(250));
        });

    /// <summary>Bug: the clean shutdown of a client agent logged "blocked by ACLs".</summary>
    [Fact]
    public void Agent_that_is_leaving_responds_at_once_and_writes_nothing() =>
        WithAgent(async agent =>
        {
            agent.StopSyncing();
            var began = _world.Now;
            Assert.Null(await agent.Registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None));
            Assert.Equal(began, _world.Now);

            await Task.Delay(TimeSpan.FromMinutes(5), _world);
            Assert.False(_catalog.Services.ContainsKey("web"));
        });

    /// <summary>Bug: after a restart, a drained node's service without a check was passing for a moment.</summary>
    [Fact]
    public void Catalog_never_has_a_service_of_a_drained_node_without_the_maintenance_check() =>
        WithAgent(async agent =>
        {
            for (var i = 0; i < 20; i++)
            {
                await agent.Registrar.RegisterServiceAsync(
                    new() { Name = $"plain{i}" },
                    "",
                    false,
                    CancellationToken.None
                );
            }

            await agent.Registrar.SetNodeMaintenanceAsync(true, "drain: test", "", CancellationToken.None);
            _catalog.Services.Clear();
            _catalog.Checks.Clear();
            var exposed = 0;
            _catalog.OnRequest = () => exposed += _catalog.Checks.Count == 0 ? _catalog.Services.Count : 0;

            agent.ServerJoined();
            await Task.Delay(TimeSpan.FromMinutes(5), _world);

            Assert.Equal((20, 0), (_catalog.Services.Count, exposed));
        });

    [Fact]
    public void Drain_counts_as_synced_only_when_the_catalog_has_its_start_or_its_end() =>
        WithAgent(async agent =>
        {
            Assert.Null(await agent.Registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None));
            await agent.Registrar.ReportAsync("service:web", HealthStatus.Passing, "", CancellationToken.None);
            foreach (var isEnabled in (bool[])[true, false])
            {
                _catalog.FailureShare = 1;
                await agent.Registrar.SetServiceMaintenanceAsync(
                    "web",
                    isEnabled,
                    "drain:",
                    "",
                    CancellationToken.None
                );
                Assert.False(new DrainScope(agent.Local.View, "web").Describe("n", []).Synced);

                _catalog.FailureShare = 0;
                await Task.Delay(TimeSpan.FromMinutes(5), _world);
                Assert.True(new DrainScope(agent.Local.View, "web").Describe("n", []).Synced);
                Assert.Equal(isEnabled, _catalog.Checks.ContainsKey("_service_maintenance:web"));
            }
        });

    private void Live(Func<Registrar, Task> scenario) => WithAgent(agent => scenario(agent.Registrar));

    private void WithAgent(Func<LocalAgent, Task> scenario) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                const string NodeId = "6b1d4f9e-0c52-4a7e-9d3b-0d9a6a3b2c11";
                var config = new ScriptedMachine()
                    .With("a.hcl", "disable_coordinates = true")
                    .Load("-dev", "-config-file=a.hcl")
                    .Config!;
                await using var pools = new AgentPools(
                    LonePool.Create("alpha", MemberTags.InDatacenter(config, NodeId), _world),
                    Wan: null
                );
                var agent = new LocalAgent(
                    config,
                    NodeId,
                    new AgentSeams
                    {
                        Server = _catalog,
                        Tokens = OpenTokens.Resolver(_catalog, _world),
                        Pools = pools,
                        Disk = null,
                        Probes = [new ScriptedProbe(_world)],
                        Commands = new FakeCommand(),
                        Certificates = new SimulatedIssuer(),
                        Time = _world,
                        Random = _world.Random,
                        Ids = new SeededIdSource(_world.Random),
                        Loggers = NullLoggerFactory.Instance,
                        Telemetry = new AgentTelemetry(TelemetryConfig.Default, "machine", _world),
                    }
                );
                Assert.Null(await agent.StartAsync());
                var background = new Background(
                    NullLogger<Background>.Instance,
                    static (name, failure) => throw new InvalidOperationException(name, failure)
                );
                agent.Run(background, stopping.Token);
                await Task.Delay(TimeSpan.FromSeconds(1), _world);
                await scenario(agent);
                stopping.Cancel();
                await background.StoppedAsync();
            },
            TimeSpan.FromHours(1)
        );
}
