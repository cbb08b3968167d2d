using Praetor.Agent.AntiEntropy;
using Praetor.Agent.Local;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

public sealed class FilteredCatalogTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Removal_stays_pending_where_the_token_may_not_see_the_service(bool isFiltered)
    {
        var view = new LocalState()
            .View.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
            .WithoutService("web");

        var compared = CatalogComparison.Compare(
            view,
            AntiEntropySimulation.LocalNode,
            new NodeServiceList(),
            [],
            isFiltered
        );

        Assert.Equal(isFiltered, SyncPlan.Pending(compared).Count > 0);
    }
}
