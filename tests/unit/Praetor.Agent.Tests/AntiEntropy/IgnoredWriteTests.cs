using Praetor.Agent.AntiEntropy;
using Praetor.Agent.Local;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

public sealed class IgnoredWriteTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Fields_that_Consul_ignores_trigger_a_sync_only_if_no_server_runs_Consul(bool hasConsulServer)
    {
        var own = AntiEntropySimulation.LocalNode with
        {
            Locality = new() { Region = "east" },
            HasConsulServer = () => hasConsulServer,
        };
        var node = new Node
        {
            ID = own.Id,
            Address = own.Address,
            TaggedAddresses = own.TaggedAddresses,
            Meta = own.Meta,
        };
        var service = AntiEntropySimulation.Service("web");
        var check = AntiEntropySimulation.Check("c", "web");
        var view = new LocalState()
            .View.With(new ServiceEntry { Service = service with { SocketPath = "web.sock" } })
            .With(new CheckEntry { Check = check with { Interval = "9s" } });

        var compared = CatalogComparison.Compare(view, own, new() { Node = node, Services = [service] }, [check]);

        Assert.Equal(hasConsulServer, compared.IsNodeInSync);
        Assert.Equal(hasConsulServer, compared.Service("web")?.IsInSync);
        Assert.Equal(hasConsulServer, compared.Check("c")?.IsInSync);
    }
}
