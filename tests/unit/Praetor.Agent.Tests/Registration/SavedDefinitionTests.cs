using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Local;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>What a start and a reload do with the services and checks in the data directory.</summary>
public sealed class SavedDefinitionTests
{
    private static readonly CheckType Heartbeat = new() { Ttl = GoDuration.FromSeconds(600) };

    private readonly MemoryDisk _disk = new();

    private DefinitionFiles Files => new(_disk, NullLogger<DefinitionFiles>.Instance);

    [Fact]
    public void Check_that_the_host_cannot_run_is_critical_and_stays_saved()
    {
        var agent = Save(new() { OSService = "nginx", Interval = GoDuration.FromSeconds(1) });

        agent.Live(static _ => Task.CompletedTask);

        var check = Assert.Single(agent.Local.View.LiveChecks).Check;
        Assert.Equal(HealthStatus.Critical, check.Status);
        Assert.Contains("no service manager", check.Output, StringComparison.Ordinal);
        Assert.Equal(0, agent.Runner.Counts.Probes);
        Assert.Single(Files.Checks());
    }

    [Fact]
    public void Saved_service_gets_the_tagged_addresses_of_its_family()
    {
        var agent = Save(Heartbeat);

        agent.Live(static _ => Task.CompletedTask);

        Assert.Equal(["lan_ipv4", "wan_ipv4"], agent.Local.View.Service("web")?.Service.TaggedAddresses?.Keys);
    }

    [Fact]
    public void Saved_check_gets_the_name_and_tags_of_its_service_at_a_start_and_at_a_reload()
    {
        var agent = Save(Heartbeat);

        agent.Live(
            async registrar =>
            {
                AssertService("first");
                Assert.Null(
                    await registrar.ReloadAsync(new([Define("second")], []), static () => { }, CancellationToken.None)
                );
                AssertService("second");
            },
            Define("first")
        );

        static ServiceDefinition Define(string name) =>
            new()
            {
                ID = "web",
                Name = name,
                Tags = [name],
            };

        void AssertService(string name)
        {
            var check = Assert.Single(agent.Local.View.LiveChecks).Check;
            Assert.Equal(name, check.ServiceName);
            Assert.Equal([name], check.ServiceTags);
        }
    }

    [Fact]
    public void Reload_deletes_the_saved_definitions_that_a_file_replaces_and_keeps_the_last_report()
    {
        ServiceDefinition defined = new() { Name = "web", Check = Heartbeat with { CheckID = "c" } };

        Save(Heartbeat)
            .Live(async registrar =>
            {
                Assert.Null(await registrar.ReportAsync("c", HealthStatus.Passing, "", CancellationToken.None));
                Assert.Null(await registrar.ReloadAsync(new([defined], []), static () => { }, CancellationToken.None));
            });

        Assert.Empty(Files.Services());
        Assert.Empty(Files.Checks());
        Assert.NotNull(Files.State("c"));
    }

    /// <summary>Saves a service with one check, and returns an agent that has not started yet.</summary>
    private RegistrarWorld Save(CheckType type)
    {
        ServiceEntry service = new()
        {
            Service = new()
            {
                ID = "web",
                Service = "web",
                Address = "10.0.0.1",
            },
            Source = EntrySource.Api,
        };
        CheckEntry check = new()
        {
            Check = new() { CheckID = "c", ServiceID = "web" },
            Type = type,
            Source = EntrySource.Api,
        };
        new RegistrarWorld(_disk).Live(async _ => await Files.SaveAsync([service], [check]));
        return new RegistrarWorld(_disk);
    }
}
