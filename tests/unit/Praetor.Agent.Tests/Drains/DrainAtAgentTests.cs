using Praetor.Agent.Checks;
using Praetor.Agent.Drains;
using Praetor.Agent.Registration;
using Praetor.Agent.Tests.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Drains;

/// <summary>The check of <c>web</c> runs every 30 minutes, and has passed before each scenario begins.</summary>
public sealed class DrainAtAgentTests
{
    private static readonly ServiceDefinition Web = new()
    {
        Name = "web",
        Port = 80,
        Check = new CheckType
        {
            Tcp = "localhost:80",
            Interval = GoDuration.FromSeconds(1800),
            FailuresBeforeCritical = 3,
        },
    };

    private static readonly ServiceDefinition Meshed = Web with { Connect = new() { SidecarService = new() } };

    private readonly RegistrarWorld _agent = new();

    [Fact]
    public void Crashed_application_fails_although_its_stored_status_is_passing() =>
        Live(
            async _ =>
            {
                Assert.Empty(await ListFailingAsync("web"));
                _agent.Tcp.Find = static _ => new ProbeResult(HealthStatus.Critical, "refused");

                Assert.Equal(["service:web"], await ListFailingAsync("web"));
                Assert.Equal(HealthStatus.Passing, _agent.Local.View.Check("service:web")?.Check.Status);
            },
            Web
        );

    [Fact]
    public void Probe_that_began_before_the_request_does_not_count_and_does_not_overlap() =>
        Live(
            async _ =>
            {
                _agent.Tcp.Takes = TimeSpan.FromSeconds(5);
                var earlier = ListFailingAsync("web");
                await _agent.WaitAsync(TimeSpan.FromSeconds(2));
                var runs = _agent.Tcp.Runs;

                await ListFailingAsync("web");

                await earlier;
                Assert.Equal((runs + 1, 1), (_agent.Tcp.Runs, _agent.Tcp.UnderWayMax));
            },
            Web
        );

    [Fact]
    public void Requests_run_a_probe_at_most_once_a_second() =>
        Live(
            async _ =>
            {
                var began = _agent.Runner.Now;
                for (var i = 0; i < 11; i++)
                {
                    await ListFailingAsync("web");
                }

                Assert.InRange((_agent.Runner.Now - began).TotalSeconds, 10, 12);
            },
            Web
        );

    [Fact]
    public void Checks_of_the_sidecar_and_the_node_count_but_maintenance_and_aliases_do_not() =>
        Live(
            async registrar =>
            {
                await registrar.SetServiceMaintenanceAsync("web", true, "drain:", "", CancellationToken.None);
                Assert.Empty(await ListFailingAsync("web"));

                var ttl = new CheckDefinition
                {
                    Type = new() { Name = "disk", Ttl = GoDuration.FromSeconds(600) },
                };
                Assert.Null(await registrar.RegisterCheckAsync(ttl, "", CancellationToken.None));
                _agent.Tcp.Find = static _ => new ProbeResult(HealthStatus.Critical, "refused");

                Assert.Equal(["service:web", "service:web-sidecar-proxy:1", "disk"], await ListFailingAsync("web"));
                Assert.Equal(["disk"], await ListFailingAsync(""));
            },
            Meshed
        );

    [Fact]
    public void Drain_is_synced_only_when_the_alias_of_the_sidecar_has_followed() =>
        Live(
            async registrar =>
            {
                const string Alias = "service:web-sidecar-proxy:2";
                _agent.Runner.Publish(Alias, null, HealthStatus.Passing, "", _agent.Runner.Now);
                foreach (
                    var (isEnabled, status) in new[] { (true, HealthStatus.Critical), (false, HealthStatus.Passing) }
                )
                {
                    await registrar.SetServiceMaintenanceAsync("web", isEnabled, "drain:", "", CancellationToken.None);
                    WriteChecksToCatalog();
                    Assert.False(IsSynced());

                    _agent.Runner.Publish(Alias, null, status, "", _agent.Runner.Now);
                    Assert.False(IsSynced());

                    WriteChecksToCatalog();
                    Assert.True(IsSynced());
                }
            },
            Meshed
        );

    [Fact]
    public void Open_requests_are_those_of_the_own_sidecars_that_count_them() =>
        Live(
            _ =>
            {
                var stream = new ProxyStatus
                {
                    Node = "n",
                    ID = "web-sidecar-proxy",
                    CountsOpen = true,
                    OpenInbound = 2,
                };
                ProxyStatus[] streams = [stream, stream, stream with { Node = "other" }, stream with { ID = "other" }];

                Assert.Equal((4, 0), Count("web", streams));
                Assert.Equal((4, 1), Count("", streams));
                Assert.Equal((0, 1), Count("web", [stream with { CountsOpen = false, OpenInbound = 0 }]));
                return Task.CompletedTask;
            },
            Meshed,
            new() { Name = "plain" }
        );

    [Fact]
    public void Sidecar_whose_own_checks_replace_the_alias_is_reported() =>
        Live(
            _ =>
            {
                Assert.False(new DrainScope(_agent.Local.View, "web").Describe("n", []).SidecarLacksAlias);
                Assert.True(new DrainScope(_agent.Local.View, "api").Describe("n", []).SidecarLacksAlias);
                return Task.CompletedTask;
            },
            Meshed,
            Web with
            {
                Name = "api",
                Connect = new() { SidecarService = new() { Check = Web.Check } },
            }
        );

    private bool IsSynced() => new DrainScope(_agent.Local.View, "web").Describe("n", []).Synced;

    private void WriteChecksToCatalog() =>
        _agent.Local.Change(static view =>
            view.Checks.Values.Aggregate(
                view,
                static (rest, it) => it.IsDeleted ? rest.RemoveDeleted(it) : rest.MarkSynced(it)
            )
        );

    private (long Open, int Uncounted) Count(string id, ProxyStatus[] streams)
    {
        var state = new DrainScope(_agent.Local.View, id).Describe("n", streams);
        return (state.OpenRequests, state.UncountedInstances);
    }

    private async Task<List<string>> ListFailingAsync(string id)
    {
        var fresh = new FreshChecks(_agent.Local, _agent.Runner, _agent.Time);
        return (await fresh.ListFailingAsync(id, CancellationToken.None)).ConvertAll(static it => it.CheckID);
    }

    private void Live(Func<Registrar, Task> scenario, params ServiceDefinition[] services) =>
        _agent.Live(
            async registrar =>
            {
                using var stopping = new CancellationTokenSource();
                var running = _agent.Runner.RunAsync(stopping.Token);
                await _agent.WaitAsync(TimeSpan.FromSeconds(10));
                await scenario(registrar);
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            services
        );
}
