using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Simulation.Servers;
using Xunit;
using static Praetor.Simulation.Servers.MeshClient;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Goal: whenever a leader is lost, each datacenter ends up with the entries of the primary one and binds its routes,
/// and then writes no more. Method: two simulated datacenters. A route changes its service, and a leader crashes after
/// 0, 1 or 2 of its entries for that have reached the log.
/// </summary>
public sealed class GatewayFailoverTests
{
    private static readonly int[] Steps = Effort.IsFull ? [0, 1, 2] : [1];

    private readonly ServerWorld _world = new(seed: 1, datacenters: 2)
    {
        Configure = static settings => settings with { PrimaryDatacenter = "dc1" },
    };

    [Fact]
    public void Routes_are_replicated_and_bound_whenever_a_leader_is_lost() =>
        _world.Run(async () =>
        {
            foreach (var slot in _world.Slots)
            {
                await slot.StartAsync();
            }

            var mesh = new MeshClient(_world);
            await mesh.WriteAsync(
                ConfigEntry.Create(ConfigEntryKinds.ExportedServices, new ExportedServices { Name = "default" })
            );
            await mesh.WriteAsync(Gateway);
            await mesh.WriteAsync(RouteTo("first"));
            await mesh.BoundEverywhereAsync();
            foreach (
                var (datacenter, step) in from name in (string[])["dc1", "dc2"]
                from step in Steps
                select (name, step)
            )
            {
                var (leader, service) = (_world.FindLeader(datacenter)!, $"{datacenter}-{step}"); // It just responded.
                var server = leader.Running!.Server; // A leader runs.
                var crashAt = server.Raft.LastLog.Value + (ulong)step;
                var write = mesh.WriteAsync(RouteTo(service));
                while (server.Raft.LastLog.Value < crashAt)
                {
                    await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(1));
                }

                await leader.CrashAsync(losesPower: true);
                await leader.StartAsync();
                await write;
                await mesh.BoundEverywhereAsync();
            }

            var atRest = await mesh.ReadAsync("dc2", ConfigEntryKinds.ExportedServices, "default");
            await _world.Pools.PassAsync(TimeSpan.FromSeconds(10));
            Assert.Equal(
                (null, atRest?.Index),
                (atRest?.Entry, (await mesh.ReadAsync("dc2", ConfigEntryKinds.TcpRoute, "r"))?.Index)
            );
        });

    [Fact]
    public void Newer_fields_are_accepted_among_Praetor_servers_and_listed_in_the_downgrade_report()
    {
        var world = new ServerWorld(seed: 1);
        world.Run(async () =>
        {
            await Task.WhenAll(world.Slots.Select(static slot => slot.StartAsync()));
            await world.UntilAsync("a server leads", () => Task.FromResult(world.Leader is not null));
            var server = world.Leader!.Running!; // It has just become the leader.
            var entry = ConfigEntry.Create(
                ConfigEntryKinds.ServiceDefaults,
                new ServiceDefaults { Name = "web", MaxRequestHeadersKB = 96 }
            );

            Assert.Null((await server.CallAsync(ConfigEntryMethods.Apply, new(entry), CancellationToken.None)).Error);
            var report = await server.CallAsync(VerificationMethods.DowngradeReport, new(), CancellationToken.None);
            Assert.Equal(
                [
                    new()
                    {
                        Kind = "service-defaults",
                        Name = "web",
                        Uses = "MaxRequestHeadersKB",
                    },
                ],
                report.Value.Obstacles
            );
        });
    }
}
