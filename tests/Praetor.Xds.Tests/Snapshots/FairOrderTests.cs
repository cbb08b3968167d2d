using Praetor.Model.Catalog;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Snapshots;

public sealed class FairOrderTests
{
    private static readonly string[] Others = ["api", "pay", "pay-db", "wallet", "zed"];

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
