using System.Text;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.TestKit;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

public sealed class PersistenceTests
{
    private static readonly ServiceDefinition Web = new()
    {
        Name = "api",
        ID = "api1",
        Port = 8081,
        Meta = new SortedList<string, string>(StringComparer.Ordinal) { ["version"] = "v1" },
        TaggedAddresses = new SortedList<string, ServiceAddress>(StringComparer.Ordinal)
        {
            ["wan"] = new ServiceAddress { Address = "192.0.2.9", Port = 9 },
        },
        Weights = new Weights { Passing = 3, Warning = 2 },
        Token = "11111111-2222-3333-4444-555555555555",
        Check = new CheckType { Ttl = GoDuration.FromSeconds(3_600), Status = HealthStatus.Passing },
    };

    [Fact]
    public void A_service_is_kept_in_the_file_Consul_keeps_it_in()
    {
        // From captures/files/c1 of Consul 1.16.4.
        const string Name = "services/5dd80892943653db3a5bb990e3365ac94bea8494c2f247dd11cfc2f762c268af";
        const string Text =
            """{"Token":"11111111-2222-3333-4444-555555555555","Service":{"ID":"api1","Service":"api","Tags":null,"Address":"","TaggedAddresses":{"wan":{"Address":"192.0.2.9","Port":9}},"Meta":{"version":"v1"},"Port":8081,"Weights":{"Passing":3,"Warning":2},"EnableTagOverride":false,"Proxy":{"Mode":"","MeshGateway":{},"Expose":{}},"Connect":{},"PeerName":"","CreateIndex":0,"ModifyIndex":0},"Source":"remote"}""";
        var disk = new MemoryDisk();
        new RegistrarWorld(disk).Live(async registrar =>
            Assert.Null(await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None))
        );
        Assert.Equal(Text, Read(disk, Name));
    }

    /// <summary>Bug: the checks kept the old node name, so the catalog rejected them and their services.</summary>
    [Fact]
    public void Persisted_checks_take_the_current_node_name()
    {
        var disk = new MemoryDisk();
        var none = CancellationToken.None;
        new RegistrarWorld(disk, nodeName: "before").Live(async registrar =>
        {
            await registrar.RegisterServiceAsync(
                Web with
                {
                    Connect = new() { SidecarService = new() },
                },
                "",
                false,
                none
            );
            await registrar.RegisterCheckAsync(
                new()
                {
                    Type = new() { Name = "own", AliasNode = "Before" },
                },
                "",
                none
            );
            await registrar.RegisterCheckAsync(
                new()
                {
                    Type = new() { Name = "remote", AliasNode = "db" },
                },
                "",
                none
            );
            await registrar.SetServiceMaintenanceAsync("api1", true, "", "", none);
            await registrar.SetNodeMaintenanceAsync(true, "", "", none);
        });

        var renamed = new RegistrarWorld(disk, nodeName: "after");
        renamed.Live(static _ => Task.CompletedTask);

        var view = renamed.Local.View;
        Assert.Equal(Enumerable.Repeat("after", 7), view.LiveChecks.Select(static it => it.Check.Node));
        Assert.Equal(["after", "db", ""], view.AliasChecks.Select(static it => it.Type?.AliasNode));
    }

    [Fact]
    public void Sidecar_from_a_config_file_does_not_take_the_port_of_a_persisted_sidecar()
    {
        var disk = new MemoryDisk();
        var registered = new ServiceDefinition
        {
            Name = "db",
            Port = 1,
            Connect = new() { SidecarService = new() },
        };
        new RegistrarWorld(disk).Live(async registrar =>
            Assert.Null(await registrar.RegisterServiceAsync(registered, "", false, CancellationToken.None))
        );

        var next = new RegistrarWorld(disk);
        next.Live(static _ => Task.CompletedTask, registered with { Name = "web" });

        Assert.Equal([1, 21000, 1, 21001], next.Local.View.LiveServices.Select(it => it.Service.Port));
    }

    [Fact]
    public void Registrations_and_deregistrations_survive_any_crash()
    {
        foreach (var seed in TestSeeds.Range(0, 50))
        {
            var disk = new SimDisk(new Random(seed));
            new RegistrarWorld(disk).Live(async registrar =>
            {
                await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None);
                await registrar.RegisterServiceAsync(
                    new ServiceDefinition { Name = "gone" },
                    "",
                    false,
                    CancellationToken.None
                );
                await registrar.SetNodeMaintenanceAsync(true, "keep", "", CancellationToken.None);
                await registrar.DeregisterServiceAsync("gone", CancellationToken.None);
            });
            disk.Crash();

            var after = new RegistrarWorld(disk);
            after.Live(_ => Task.CompletedTask);
            Assert.Equal(["api1"], after.Local.View.Services.Keys);
            Assert.Equal("keep", after.Local.View.Check("_node_maintenance")!.Check.Notes);
            Assert.Equal(Web.Token, after.Local.View.Service("api1")!.Token);
        }
    }

    [Fact]
    public void Whenever_the_power_fails_no_service_comes_back_without_its_checks()
    {
        for (var changes = 0; changes < 60; changes++)
        {
            var disk = new SimDisk(new Random(TestSeeds.Shift(changes))) { ChangesUntilPowerFails = changes };
            var isRemoved = false;
            try
            {
                new RegistrarWorld(disk).Live(async registrar =>
                {
                    await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None);
                    isRemoved = await registrar.DeregisterServiceAsync("api1", CancellationToken.None) is null;
                });
            }
            catch (PowerFailedException)
            {
                // That is what is tried here.
            }

            disk.Crash();
            var after = new RegistrarWorld(disk);
            after.Live(_ => Task.CompletedTask);
            var isThere = after.Local.View.Service("api1") is not null;
            Assert.Equal(isThere, after.Local.View.Check("service:api1") is not null);
            Assert.False(isRemoved && isThere, $"It was deregistered, and is there after {changes} changes.");
        }
    }

    [Fact]
    public void Check_is_critical_after_a_restart_until_its_next_result()
    {
        var disk = new MemoryDisk();
        new RegistrarWorld(disk).Live(async registrar =>
            await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None)
        );

        var after = new RegistrarWorld(disk);
        after.Live(async registrar =>
        {
            Assert.Equal(HealthStatus.Critical, after.Local.View.Check("service:api1")!.Check.Status);
            Assert.Null(
                await registrar.ReportAsync("service:api1", HealthStatus.Warning, "so so", CancellationToken.None)
            );
        });

        var third = new RegistrarWorld(disk);
        third.Live(_ => Task.CompletedTask);
        var check = third.Local.View.Check("service:api1")!.Check;
        Assert.Equal((HealthStatus.Warning, "so so"), (check.Status, check.Output));
    }

    [Fact]
    public void Service_of_a_configuration_file_replaces_the_persisted_one()
    {
        var disk = new MemoryDisk();
        new RegistrarWorld(disk).Live(async registrar =>
            await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None)
        );

        var after = new RegistrarWorld(disk);
        after.Live(
            _ => Task.CompletedTask,
            new ServiceDefinition
            {
                ID = "api1",
                Name = "api",
                Port = 1,
            }
        );
        Assert.Equal(1, after.Local.View.Service("api1")!.Service.Port);
        Assert.DoesNotContain(disk.List("services"), static name => name.Length == 64);
    }

    [Fact]
    public void Unreadable_file_is_skipped_and_the_other_services_are_loaded()
    {
        var disk = new MemoryDisk();
        new RegistrarWorld(disk).Live(async registrar =>
            await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None)
        );
        using (var file = disk.OpenAppend("services/" + new string('0', 64)))
        {
            file.Append("{ torn"u8);
        }

        var after = new RegistrarWorld(disk);
        after.Live(_ => Task.CompletedTask);
        Assert.Equal(["api1"], after.Local.View.Services.Keys);
    }

    private static string Read(MemoryDisk disk, string path)
    {
        using var file = disk.OpenRead(path);
        var bytes = new byte[file.Length];
        return Encoding.UTF8.GetString(bytes, 0, file.ReadAt(0, bytes));
    }
}
