using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Kv;
using Praetor.Simulation.Servers;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>Bug: a primary datacenter rejected the features that the Consul servers of its secondary have.</summary>
public sealed class ConsulReleaseTests
{
    [Theory]
    [InlineData("1.16.4:", "The write uses DisableAutoHostRewrite.* in dc2 runs Consul 1.16.4")]
    [InlineData("1.19.2:", "^$")]
    public void Primary_judges_the_servers_of_a_secondary_by_their_release(string build, string error)
    {
        var world = new ServerWorld(seed: 1, datacenters: 2);
        world.Run(async () =>
        {
            foreach (var slot in world.Slots.Where(static it => it.Datacenter == "dc2"))
            {
                slot.Build = build;
            }

            await Task.WhenAll(world.Slots.Select(static it => it.StartAsync()));
            await world.UntilAsync(
                "every server of the primary reaches the secondary",
                async () =>
                    (
                        await Task.WhenAll(
                            world
                                .Slots.Where(static it => it.Datacenter == "dc1")
                                .Select(static it =>
                                    it.TryAsync(KvMethods.Get, new() { Datacenter = "dc2", Key = "a" })
                                )
                        )
                    ).All(static it => it is { Error: null })
            );
            var entry = ConfigEntry.Create(
                ConfigEntryKinds.TerminatingGateway,
                new TerminatingGateway
                {
                    Name = "egress",
                    Services = [new() { Name = "db", DisableAutoHostRewrite = true }],
                }
            );

            var result = await world.Slots[0].TryAsync(ConfigEntryMethods.Apply, new(entry));

            Assert.NotNull(result);
            Assert.Matches(error, result.Value.Error?.Text ?? "");
        });
    }
}
