using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Simulation.Servers;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

public sealed class ExpirySimulationTests
{
    [Fact]
    public void No_key_expires_early_or_survives_in_simulated_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, Effort.IsFull ? 20 : 3), static seed => ExpiryScenario.Run(seed));

    /// <summary>A simulated server only has Consul's tag, so the test asserts that the write never reaches it.</summary>
    [Fact]
    public void Ttl_and_named_ports_are_not_forwarded_to_a_datacenter_of_Consul_servers()
    {
        var world = new ServerWorld(seed: 1, datacenters: 2);
        world.Run(async () =>
        {
            foreach (var slot in world.Slots.Where(static it => it.Datacenter == "dc2"))
            {
                slot.Build = "1.16.4:f8cda0a9";
            }

            await Task.WhenAll(world.Slots.Select(static it => it.StartAsync()));
            var write = new KvsRequest
            {
                Datacenter = "dc2",
                Op = KvOp.Set,
                Entry = new() { Key = "a" },
            };
            await world.UntilAsync(
                "the datacenters have joined",
                async () => await world.Slots[0].TryAsync(KvMethods.Apply, write) is { Error: null }
            );
            world.Intercept = static method => method == KvMethods.Apply ? true : null;

            var result = await world.Slots[0].TryAsync(KvMethods.Apply, write with { Ttl = "1m" });

            Assert.Matches("^The write uses TTL.* in dc2 runs Consul", result?.Error?.Text);

            // Bug: the older server dropped the named ports, and stored the service with port 0.
            NamedPort[] ports =
            [
                new()
                {
                    Name = "http",
                    Port = 80,
                    Default = true,
                },
            ];
            var registration = new RegisterRequest
            {
                Datacenter = "dc2",
                Node = "n",
                Address = "10.0.0.1",
                Service = new() { Service = "web", Ports = ports },
            };
            var registered = await world.Slots[0].TryAsync(CatalogMethods.Register, registration);
            Assert.Matches("^The write uses Ports.* in dc2 runs Consul", registered?.Error?.Text);
        });
    }
}
