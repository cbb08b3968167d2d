using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Services;
using Praetor.TestKit;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>
/// Requests that are made without an await between them wait together: the simulated world has one thread.
/// </summary>
public sealed class BatchTests
{
    private readonly SimDisk _disk = new(new Random(1));

    [Fact]
    public void Registrations_that_wait_together_share_the_syncs_of_their_directories()
    {
        var synced = new List<string>();
        new RegistrarWorld(_disk).Live(async registrar =>
        {
            _disk.BeforeDirectorySync = synced.Add;
            await Task.WhenAll(Register(registrar, Service("a"), Service("b"), Service("c")));
        });

        Assert.Equal(["checks", "services"], synced);
        Assert.Equal(["a", "b", "c"], Restart(_disk).Services.Keys);
    }

    [Fact]
    public void Concurrent_requests_have_the_same_outcome_as_sequential_requests()
    {
        foreach (var seed in TestSeeds.Range(0, 100))
        {
            Assert.Equal(RunScenario(seed, isAtOnce: false), RunScenario(seed, isAtOnce: true));
        }
    }

    [Fact]
    public void Power_failure_loses_nothing_acknowledged_and_leaves_no_service_without_its_check()
    {
        ServiceDefinition[] services = [Service("a"), Service("b"), Service("a"), Service("c")];
        for (var changes = 0; changes < 50; changes++)
        {
            var disk = new SimDisk(new Random(TestSeeds.Shift(changes)));
            Task<RegistrationFault?>[] responses = [];
            new RegistrarWorld(disk).Live(async registrar =>
            {
                disk.ChangesUntilPowerFails = changes;
                responses = Register(registrar, services);
                Assert.True(await Record.ExceptionAsync(() => Task.WhenAll(responses)) is null or PowerFailedException);
            });

            var view = Restart(disk);
            Assert.All(
                services.Where((_, i) => responses[i].IsCompletedSuccessfully),
                it => Assert.NotNull(view.Service(it.Name))
            );
            Assert.All(view.Services.Keys, id => Assert.Single(view.GetChecks(id)));
        }
    }

    [Fact]
    public void Full_disk_rejects_registrations_but_allows_deregistration_and_start()
    {
        new RegistrarWorld(_disk).Live(async registrar =>
        {
            await Task.WhenAll(Register(registrar, Service("a"), Service("b")));
            _disk.BytesLeft = 2000;
            var large = Service("a", "new") with { Tags = [new string('x', 2000)] };
            Assert.All(await Task.WhenAll(Register(registrar, large, Service("c"))), Assert.NotNull);
            Assert.Null(await registrar.DeregisterServiceAsync("b", CancellationToken.None));
        });

        Assert.Single(_disk.List("services"));
        Assert.Equal(0, _disk.OpenFiles);
        Assert.Equal("a:0 service:a@a", Describe(Restart(_disk)));
    }

    [Fact]
    public void Failed_directory_sync_fails_only_the_registration_that_causes_it()
    {
        var world = new RegistrarWorld(_disk);
        world.Live(async registrar =>
        {
            await Register(registrar, Service("a"))[0];
            // Fails while the file of the check "bad" has its name, which is the SHA-256 of its ID.
            _disk.BeforeDirectorySync = directory =>
            {
                if (
                    directory == "services"
                    && _disk.List("checks").Any(static it => it.StartsWith("2f05d4b6", StringComparison.Ordinal))
                )
                {
                    throw new StorageException("input/output error");
                }
            };
            var faults = await Task.WhenAll(Register(registrar, Service("a", "bad") with { Port = 1 }, Service("b")));
            Assert.Equal(["input/output error", null], faults.Select(static it => it?.Text));
        });

        Assert.Equal("a:0 b:0 service:a@a service:b@b", Describe(world.Local.View));
        Assert.Equal(Describe(world.Local.View), Describe(Restart(_disk)));
    }

    /// <summary>
    /// The responses to random requests that compete for IDs and ports, and the state before and after a restart.
    /// </summary>
    private static List<string?> RunScenario(int seed, bool isAtOnce)
    {
        var random = new Random(seed);
        var disk = new SimDisk(random);
        var world = new RegistrarWorld(disk);
        var outcome = new List<string?>();
        world.Live(async registrar =>
        {
            var responses = new List<Task<RegistrationFault?>>();
            for (var port = 1; port <= 12; port++)
            {
                var service = Service($"s{random.Next(4)}", $"c{random.Next(5)}") with
                {
                    Port = port,
                    Connect = random.Next(3) == 0 ? new() { SidecarService = Service("", $"c{random.Next(5)}") } : null,
                };
                responses.Add(
                    random.Next(6) == 0
                        ? registrar.DeregisterServiceAsync(service.Name, CancellationToken.None).AsTask()
                        : registrar
                            .RegisterServiceAsync(service, "", random.Next(2) == 0, CancellationToken.None)
                            .AsTask()
                );
                await (isAtOnce ? Task.CompletedTask : responses[^1]);
            }

            outcome.AddRange((await Task.WhenAll(responses)).Select(static it => it?.Text));
        });
        return [.. outcome, Describe(world.Local.View), Describe(Restart(disk))];
    }

    private static ServiceDefinition Service(string name, string checkId = "") =>
        new()
        {
            Name = name,
            Check = new CheckType { CheckID = checkId, Ttl = GoDuration.FromSeconds(60) },
        };

    private static Task<RegistrationFault?>[] Register(Registrar registrar, params ServiceDefinition[] services) =>
        [.. services.Select(it => registrar.RegisterServiceAsync(it, "", false, CancellationToken.None).AsTask())];

    private static LocalView Restart(SimDisk disk)
    {
        disk.Crash();
        var world = new RegistrarWorld(disk);
        world.Live(static _ => Task.CompletedTask);
        return world.Local.View;
    }

    private static string Describe(LocalView view) =>
        string.Join(
            ' ',
            view.LiveServices.Select(static it => $"{it.Service.ID}:{it.Service.Port}")
                .Concat(view.LiveChecks.Select(static it => $"{it.Check.CheckID}@{it.Check.ServiceID}"))
        );
}
