using Praetor.Model.Catalog;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Snapshots;

public sealed class FairOrderTests
{
    private static readonly string[] Others = ["api", "pay", "pay-db", "wallet", "zed"];

    /// <summary>Random names with few letters, so that they share prefixes. Those under one prefix are costly and never have enough.</summary>
    [Fact]
    public void Prefix_gets_no_turn_while_it_has_cost_more_than_all_names_that_it_delays()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var names = Enumerable
                .Range(0, 60)
                .Select(_ => random.GetString("abc", random.Next(7)))
                .ToHashSet(StringComparer.Ordinal);
            var prefix = random.GetString("abc", random.Next(1, 4));
            var waiting = names.Where(it => !it.StartsWith(prefix, StringComparison.Ordinal)).ToList();
            var order = FairOrder.Of(names.Select(static it => (it, 0L)));
            var lead = 0L;
            while (waiting.Count > 0)
            {
                Assert.NotNull(order.Turn(Serve));
            }

            long? Serve(string name)
            {
                var isCostly = name.StartsWith(prefix, StringComparison.Ordinal);
                Assert.True(!isCostly || lead <= 0, $"seed {seed}");
                long? cost =
                    isCostly ? random.Next(1, 100)
                    : waiting.Remove(name) ? random.Next(1, 10)
                    : null;
                lead += (isCostly ? cost : -cost) ?? 0;
                return cost;
            }
        }
    }

    /// <summary>Bug: the names of one token took nearly all memory of a gateway's agent, and displaced the services behind them in the alphabet.</summary>
    [Theory]
    [InlineData("", true)]
    [InlineData("-sidecar-proxy", false)]
    public void Gateway_leaves_out_the_names_under_a_crowded_prefix(string suffix, bool isNoted)
    {
        string[] names = [.. Enumerable.Range(100, 900).Select(n => $"web{n}{suffix}"), .. Others];
        var facts = new GivenFacts([])
        {
            Hosts = ["10.0.0.2"],
            Peers = it => it is ServiceNamesQuery ? names : null,
            ListBytesMax = 300 * 1024,
        };
        var gateway = new NodeService
        {
            Kind = ServiceKinds.MeshGateway,
            Service = "gw",
            Port = 8443,
        };

        var state = facts.StateOf(new ProxyResources(new ProxyRegistration(gateway)));

        var served = new RenderedGateway(state)
            .Clusters.Select(static it => it.Name.Split('.')[0])
            .Intersect(names)
            .ToList();
        Assert.Equal(10, served.Count);
        Assert.Empty(Others.Except(served));
        Assert.Equal(isNoted, state.Notes.Any(static it => it.Contains("has memory for 10", StringComparison.Ordinal)));
    }
}
