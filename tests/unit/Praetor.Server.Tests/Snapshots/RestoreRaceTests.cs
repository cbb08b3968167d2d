using Praetor.Foundation.Storage;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Server.Tests.CA;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Snapshots;

/// <summary>
/// Bug: the leader read its state before a restore, and wrote the result over the restored records. For example, the CA
/// lost its private key. Each test restores a snapshot while the leader works. The seed chooses the moment of the
/// restore, and delays every continuation.
/// </summary>
public sealed class RestoreRaceTests
{
    private const int Seeds = 100;

    private static readonly AutopilotConfig Autopilot = RunningServer.Settings.Autopilot with { MinQuorum = 3 };

    [Fact]
    public async Task Restored_CA_signs_if_the_restore_interrupts_the_setup_of_the_first_CA()
    {
        var archive = await SaveAsync();

        ForEachSeed(async world =>
        {
            await using var server = await StartAsync(world);
            await RestoreSoonAsync(world, server, archive);

            Assert.Null((await TestCAs.SignAsync(server)).Error);
        });
    }

    [Fact]
    public async Task Restored_CA_signs_if_the_restore_interrupts_a_rotation()
    {
        var archive = await SaveAsync();

        ForEachSeed(async world =>
        {
            await using var server = await StartAsync(world);
            await server.AwaitFirstRoundAsync();
            var change = TestCAs.Set(TestCAs.Config(("PrivateKeyBits", 384)));
            var rotation = server.TryAsync(CAMethods.ConfigurationSet, change);
            await RestoreSoonAsync(world, server, archive);

            Assert.Null((await TestCAs.SignAsync(server)).Error);
            Assert.Null((await rotation).Error);
        });
    }

    [Fact]
    public async Task Defaults_of_a_new_leader_do_not_replace_the_restored_autopilot_configuration()
    {
        var archive = await SaveAsync();

        ForEachSeed(async world =>
        {
            await using var server = await StartAsync(world);
            await RestoreSoonAsync(world, server, archive);

            var restored = await server.CallAsync(OperatorMethods.AutopilotGetConfiguration, new());
            Assert.Equal(Autopilot.MinQuorum, restored.MinQuorum);
        });
    }

    [Fact]
    public void Migration_of_a_new_leader_does_not_delete_the_restored_legacy_intentions()
    {
        var archive = File.ReadAllBytes(
            Path.Combine(AppContext.BaseDirectory, "Captures", "consul-1.7.3-intentions.snap")
        );

        ForEachSeed(async world =>
        {
            await using var server = await StartAsync(world);
            await RestoreSoonAsync(world, server, archive);

            Assert.Equal(3, (await server.CallAsync(IntentionMethods.List, new())).Intentions?.Count);
        });
    }

    /// <summary>Saves the state of another cluster, whose autopilot configuration is not the default.</summary>
    private static async Task<byte[]> SaveAsync()
    {
        await using var server = await RunningServer.StartAsync(RunningServer.WithMesh with { Autopilot = Autopilot });
        await server.AwaitFirstRoundAsync();
        return await server.SaveAsync();
    }

    private static void ForEachSeed(Func<SimWorld, Task> test) =>
        Assert.All(
            Enumerable.Range(0, Seeds),
            seed =>
            {
                var world = new SimWorld(seed);
                world.Run(
                    () =>
                    {
                        SynchronizationContext.SetSynchronizationContext(new RandomDelays(world));
                        return test(world);
                    },
                    TimeSpan.FromMinutes(1)
                );
            }
        );

    /// <summary>Returns as soon as the server leads.</summary>
    private static async Task<RunningServer> StartAsync(SimWorld world)
    {
        var server = await RunningServer.StartAsync(world, new MemoryDisk(), RunningServer.WithMesh);
        while (await server.CallAsync(StatusMethods.Leader, new()) is "")
        {
            await Task.Yield();
        }

        return server;
    }

    /// <summary>Restores the archive at a random moment, and waits until the leader has repeated its work.</summary>
    private static async Task RestoreSoonAsync(SimWorld world, RunningServer server, byte[] archive)
    {
        for (var steps = world.Random.Next(40); steps > 0; steps--)
        {
            await Task.Yield();
        }

        Assert.Null(await server.Snapshots.RestoreAsync(new(), new MemoryStream(archive), default));
        await Task.Delay(TimeSpan.FromSeconds(3), world);
    }
}
