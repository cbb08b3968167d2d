using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

public sealed class RegistrarTests
{
    private readonly RegistrarWorld _world = new();

    [Fact]
    public void A_service_gets_Consuls_defaults() =>
        _world.Live(async registrar =>
        {
            await Register(registrar, """{"Name":"web","Address":"10.0.0.7","Port":80,"Check":{"TTL":"10s"}}""");

            var service = _world.Local.View.Service("web")!.Service;
            Assert.Equal((1, 1), (service.Weights!.Passing, service.Weights.Warning));
            Assert.Equal(["lan_ipv4", "wan_ipv4"], service.TaggedAddresses!.Keys);
            var check = _world.Local.View.Check("service:web")!.Check;
            Assert.Equal(("Service 'web' check", HealthStatus.Critical, "ttl"), (check.Name, check.Status, check.Type));
            Assert.Equal(("", ""), (check.Interval, check.Timeout));
        });

    [Fact]
    public void Several_checks_of_a_service_are_numbered() =>
        _world.Live(async registrar =>
        {
            await Register(
                registrar,
                """{"Name":"web","Checks":[{"TTL":"10s"},{"CheckID":"own","TTL":"1s"},{"TTL":"2s"}]}"""
            );
            Assert.Equal(["own", "service:web:1", "service:web:3"], _world.Local.View.Checks.Keys);
        });

    [Fact]
    public void The_single_check_is_numbered_before_those_of_the_list() =>
        _world.Live(async registrar =>
        {
            await Register(
                registrar,
                """{"Name":"web","Checks":[{"Name":"listed","TTL":"1s"}],"Check":{"Name":"single","TTL":"1s"}}"""
            );
            Assert.Equal(["single", "listed"], _world.Local.View.LiveChecks.Select(static it => it.Check.Name));
        });

    [Fact]
    public void Registering_a_service_again_keeps_check_states_and_removes_checks_only_on_request() =>
        _world.Live(async registrar =>
        {
            await Register(registrar, """{"Name":"web","Check":{"TTL":"10s"}}""");
            await registrar.ReportAsync("service:web", HealthStatus.Passing, "fine", CancellationToken.None);
            await Register(registrar, """{"Name":"web","Port":9,"Check":{"TTL":"20s"}}""");
            Assert.Equal("fine", _world.Local.View.Check("service:web")!.Check.Output);

            await Register(registrar, """{"Name":"web","Port":10}""");
            Assert.NotNull(_world.Local.View.Check("service:web"));
            await Register(registrar, """{"Name":"web","Port":11}""", replaceChecks: true);
            Assert.Null(_world.Local.View.Check("service:web"));
        });

    /// <summary>
    /// Bug: the check turned critical, and lost the output that it reports when it expires.
    /// </summary>
    [Fact]
    public void A_check_that_is_registered_again_by_itself_keeps_its_state_and_output() =>
        _world.Live(async registrar =>
        {
            var type = new CheckType { Name = "c", Ttl = GoDuration.FromSeconds(10) };
            var check = new CheckDefinition { Type = type };
            await registrar.RegisterCheckAsync(check, "", CancellationToken.None);
            await registrar.ReportAsync("c", HealthStatus.Passing, "fine", CancellationToken.None);
            await registrar.RegisterCheckAsync(
                check with
                {
                    Type = type with { Notes = "again" },
                },
                "",
                CancellationToken.None
            );

            var found = _world.Local.View.Check("c")!.Check;
            Assert.Equal((HealthStatus.Passing, "fine", "again"), (found.Status, found.Output, found.Notes));
        });

    /// <summary>
    /// The time counted from the registration, and went on after another one: live services were deregistered before
    /// their first result.
    /// </summary>
    [Fact]
    public void DeregisterCriticalServiceAfter_counts_from_the_first_critical_result() =>
        _world.Live(async registrar =>
        {
            const string Web = """{"Name":"web","Check":{"TTL":"10m","DeregisterCriticalServiceAfter":"1m"}}""";
            await Register(registrar, Web);
            Assert.Null(_world.Local.View.Check("service:web")!.CriticalSince);

            // Neither status nor output change: a registered check is critical and has no output.
            await registrar.ReportAsync("service:web", HealthStatus.Critical, "", CancellationToken.None);
            var since = _world.Local.View.Check("service:web")!.CriticalSince;
            Assert.NotNull(since);

            await _world.WaitAsync(TimeSpan.FromSeconds(1));
            await registrar.ReportAsync("service:web", HealthStatus.Critical, "", CancellationToken.None);
            Assert.Equal(since, _world.Local.View.Check("service:web")!.CriticalSince);

            await Register(registrar, Web);
            Assert.Null(_world.Local.View.Check("service:web")!.CriticalSince);
        });

    /// <summary>The catalog kept the old output until the next full comparison.</summary>
    [Fact]
    public void Deferred_output_sync_stays_scheduled_after_the_check_is_registered_again() =>
        _world.Live(async registrar =>
        {
            const string Web = """{"Name":"web","Check":{"TTL":"10m"}}""";
            await Register(registrar, Web);
            await registrar.ReportAsync("service:web", HealthStatus.Critical, "first", CancellationToken.None);
            _world.Local.Change(view => view.MarkSynced(view.Check("service:web")!));
            _world.Local.Change(view =>
                view.WithResult(
                    "service:web",
                    null,
                    HealthStatus.Critical,
                    "changed",
                    TimeSpan.Zero,
                    TimeSpan.FromMinutes(5)
                )
            );
            await Register(registrar, Web);

            var entry = _world.Local.View.Check("service:web")!;
            Assert.Equal(("changed", true), (entry.Check.Output, entry.IsInSync));
            Assert.Equal(TimeSpan.FromMinutes(5), _world.Local.View.NextOutputDue);
        });

    /// <summary>Go's clients send all members, so that most of them are zero.</summary>
    [Theory]
    [InlineData("""{}""")]
    [InlineData("""{"H2PingUseTLS":false}""")]
    [InlineData("""{"TTL":"0s","HTTP":"","Header":null,"TLSSkipVerify":false}""")]
    public void Check_whose_fields_are_all_zero_is_not_registered(string check) =>
        _world.Live(async registrar =>
        {
            await Register(registrar, $$"""{"Name":"web","Check":{{check}}}""");
            Assert.Empty(_world.Local.View.Checks);
        });

    [Theory]
    [InlineData("""{}""", "Missing service name")]
    [InlineData("""{"Name":"w","Address":"0.0.0.0"}""", "Invalid service address")]
    [InlineData("""{"Name":"w","Weights":{"Passing":0}}""", "Invalid Weights: Passing must be greater than 0")]
    [InlineData(
        """{"Name":"w","Check":{"TTL":"1s","Status":"weird"}}""",
        "Status for checks must 'passing', 'warning', 'critical'"
    )]
    [InlineData(
        """{"Name":"w","Check":{"Args":["true"],"Interval":"1s"}}""",
        "Scripts are disabled on this agent from remote calls; to enable, configure 'enable_script_checks' to true"
    )]
    [InlineData(
        """{"Name":"w","Check":{"DockerContainerID":"d","Interval":"1s"}}""",
        "Invalid check: TTL must be > 0 for TTL checks"
    )]
    [InlineData("""{"Name":"w","Check":{"OSService":"s","Interval":"1s"}}""", "not implemented")]
    public void Invalid_service_is_rejected_and_registers_nothing(string definition, string text) =>
        _world.Live(async registrar =>
        {
            var fault = await registrar.RegisterServiceAsync(
                GoJson.Decode<ServiceDefinition>(System.Text.Encoding.UTF8.GetBytes(definition)),
                "",
                replaceChecks: false,
                CancellationToken.None
            );
            Assert.Equal(text, fault!.Text);
            Assert.Empty(_world.Local.View.Services);
            Assert.Empty(_world.Local.View.Checks);
        });

    [Fact]
    public void Sidecar_is_registered_and_deregistered_with_its_service() =>
        _world.Live(async registrar =>
        {
            await Register(registrar, """{"Name":"web","Port":80,"Connect":{"SidecarService":{}}}""");
            var sidecar = _world.Local.View.Service("web-sidecar-proxy")!.Service;
            Assert.Equal(
                (21000, "web", 80),
                (sidecar.Port, sidecar.Proxy.DestinationServiceID, sidecar.Proxy.LocalServicePort)
            );
            Assert.Equal(
                ["Connect Sidecar Listening", "Connect Sidecar Aliasing web"],
                _world.Local.View.GetChecks("web-sidecar-proxy").Select(entry => entry.Check.Name)
            );

            await registrar.DeregisterServiceAsync("web", CancellationToken.None);
            Assert.Empty(_world.Local.View.LiveServices);
            Assert.Empty(_world.Local.View.LiveChecks);
        });

    [Fact]
    public void Maintenance_keeps_its_first_reason() =>
        _world.Live(async registrar =>
        {
            await registrar.SetNodeMaintenanceAsync(true, "", "", CancellationToken.None);
            await registrar.SetNodeMaintenanceAsync(true, "second", "", CancellationToken.None);
            var check = _world.Local.View.Check(Maintenance.NodeCheckId)!.Check;
            Assert.StartsWith("Maintenance mode is enabled for this node, but", check.Notes, StringComparison.Ordinal);

            await registrar.SetNodeMaintenanceAsync(false, "", "", CancellationToken.None);
            Assert.Null(_world.Local.View.Check(Maintenance.NodeCheckId));
        });

    [Fact]
    public void A_reload_replaces_what_files_define_and_leaves_what_clients_registered()
    {
        ServiceDefinition FromFile(string name, int port) => new() { Name = name, Port = port };
        _world.Live(
            async registrar =>
            {
                await Register(registrar, """{"Name":"theirs"}""");
                await registrar.RegisterCheckAsync(
                    new CheckDefinition
                    {
                        ServiceID = "stays",
                        Type = new CheckType { Name = "added", Ttl = GoDuration.FromSeconds(9) },
                    },
                    "",
                    CancellationToken.None
                );
                var fault = await registrar.ReloadAsync(
                    new FileDefinitions([FromFile("stays", 2), FromFile("new", 3)], []),
                    static () => { },
                    CancellationToken.None
                );
                Assert.Null(fault);
                Assert.Equal(
                    ["new", "stays", "theirs"],
                    _world.Local.View.LiveServices.Select(entry => entry.Service.ID)
                );
                Assert.Equal(2, _world.Local.View.Service("stays")!.Service.Port);
                Assert.NotNull(_world.Local.View.Check("added"));
                Assert.Equal(EntrySource.Api, _world.Local.View.Service("theirs")!.Source);
            },
            FromFile("stays", 1),
            FromFile("goes", 1)
        );
    }

    [Fact]
    public void Sidecar_with_invalid_metadata_is_rejected()
    {
        ServiceDefinition sidecar = new() { Meta = new SortedList<string, string> { ["a b"] = "c" } };

        var fault = ServiceRules.Validate(
            new ServiceDefinition
            {
                Name = "web",
                Connect = new() { SidecarService = sidecar },
            }
        );

        Assert.StartsWith("Invalid SidecarService: Couldn't load metadata", fault?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Service_and_its_sidecar_are_removed_in_one_change()
    {
        var agent = new RegistrarWorld();
        List<int> counts = [];

        agent.Live(
            async registrar =>
            {
                agent.Local.Changed += () => counts.Add(agent.Local.View.LiveServices.Count());
                Assert.Null(await registrar.DeregisterServiceAsync("web", CancellationToken.None));
            },
            new ServiceDefinition
            {
                Name = "web",
                Connect = new() { SidecarService = new() },
            }
        );

        Assert.Equal([0], counts);
    }

    [Fact]
    public void The_begin_and_the_end_of_maintenance_are_logged_once() =>
        _world.Live(async registrar =>
        {
            await Register(registrar, """{"Name":"web"}""");
            foreach (var isEnabled in (bool[])[true, true, false, false])
            {
                await registrar.SetNodeMaintenanceAsync(isEnabled, "disk", "", CancellationToken.None);
                await registrar.SetServiceMaintenanceAsync("web", isEnabled, "deploy", "", CancellationToken.None);
            }

            Assert.Equal(
                [
                    "Node entered maintenance mode: reason=disk",
                    "Service entered maintenance mode: service=web reason=deploy",
                    "Node left maintenance mode",
                    "Service left maintenance mode: service=web",
                ],
                _world.Log.Lines.Select(static line => line.Text)
            );
        });

    private static async Task Register(Registrar registrar, string json, bool replaceChecks = false) =>
        Assert.Null(
            await registrar.RegisterServiceAsync(
                GoJson.Decode<ServiceDefinition>(System.Text.Encoding.UTF8.GetBytes(json)),
                "",
                replaceChecks,
                CancellationToken.None
            )
        );
}
