using Praetor.Agent.Checks;
using Praetor.Agent.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Services;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>Check results that arrive while a service is registered again.</summary>
public sealed class RepeatedRegistrationTests
{
    /// <summary>Bug: each registration discarded the running probe, so a service that hung stayed healthy.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Slow_probe_counts_although_its_check_is_registered_again(bool isReload)
    {
        var service = GoJson.Decode<ServiceDefinition>(
            """{"Name":"web","Check":{"TCP":"a:1","Interval":"1s","Status":"passing"}}"""u8
        );
        var world = new RegistrarWorld();
        world.Tcp.Takes = TimeSpan.FromSeconds(10);
        world.Tcp.Find = static _ => new ProbeResult(HealthStatus.Critical, "timeout");

        world.Live(async registrar =>
        {
            using var stopping = new CancellationTokenSource();
            var running = world.Runner.RunAsync(stopping.Token);
            for (var round = 0; round < 4; round++)
            {
                Assert.Null(
                    isReload
                        ? await registrar.ReloadAsync(
                            new FileDefinitions([service], []),
                            static () => { },
                            CancellationToken.None
                        )
                        : await registrar.RegisterServiceAsync(
                            service,
                            "",
                            replaceChecks: false,
                            CancellationToken.None
                        )
                );
                await world.WaitAsync(TimeSpan.FromSeconds(5));
            }

            stopping.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        });

        Assert.Equal(HealthStatus.Critical, world.Local.View.Check("service:web")?.Check.Status);
        Assert.Equal(1, world.Tcp.UnderWayMax);
    }

    /// <summary>Bug: the check kept the old name, so the health of the renamed service did not list it.</summary>
    [Fact]
    public void Standalone_check_gets_the_new_name_of_its_service()
    {
        var service = GoJson.Decode<ServiceDefinition>("""{"ID":"r","Name":"old"}"""u8);
        var check = new CheckDefinition
        {
            ServiceID = "r",
            Type = new CheckType { Name = "c", Ttl = GoDuration.FromSeconds(3600) },
        };
        var renamed = service with { Name = "new" };
        var world = new RegistrarWorld();

        world.Live(async registrar =>
        {
            await registrar.RegisterServiceAsync(service, "", replaceChecks: false, CancellationToken.None);
            await registrar.RegisterCheckAsync(check, "", CancellationToken.None);
            await registrar.RegisterServiceAsync(renamed, "", replaceChecks: false, CancellationToken.None);
        });

        Assert.Equal("new", world.Local.View.Check("c")?.Check.ServiceName);
    }

    /// <summary>Bug: the registration restored the old status, which the catalog no longer had.</summary>
    [Fact]
    public void Result_that_arrives_while_a_registration_is_persisted_is_kept()
    {
        var service = GoJson.Decode<ServiceDefinition>("""{"Name":"web","Check":{"TTL":"1s","Status":"passing"}}"""u8);
        var disk = new SimDisk(new Random(1));
        var world = new RegistrarWorld(disk);

        world.Live(async registrar =>
        {
            await registrar.RegisterServiceAsync(service, "", replaceChecks: false, CancellationToken.None);
            disk.BeforeDirectorySync = _ => world.Runner.TryReport("service:web", HealthStatus.Critical, "expired");
            await registrar.RegisterServiceAsync(
                service with
                {
                    Port = 1,
                },
                "",
                replaceChecks: false,
                CancellationToken.None
            );
        });

        Assert.Equal(HealthStatus.Critical, world.Local.View.Check("service:web")?.Check.Status);
    }
}
