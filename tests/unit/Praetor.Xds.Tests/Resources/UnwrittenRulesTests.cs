using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Resources;

/// <summary>
/// Entries of the upstream <c>a</c> that Consul accepts, and that Envoy would reject together with the resources of
/// <c>b</c>.
/// </summary>
public sealed class UnwrittenRulesTests
{
    [Theory]
    [InlineData("'RequestHeaders':{'Set':{'HOST':'x'}}", false)]
    [InlineData("'RequestHeaders':{'Remove':[':path']}", false)]
    [InlineData("'ResponseHeaders':{'Add':{':status':'200'}}", false)]
    [InlineData("'ResponseHeaders':{'Remove':['host']}", false)]
    [InlineData("'RequestHeaders':{'Set':{'x-host':'x'}}", true)]
    public void Route_or_split_that_changes_Host_or_a_pseudo_header_returns_500(string changes, bool isValid)
    {
        ConfigEntry[] entries =
        [
            Entry<ServiceRouter>(
                ConfigEntryKinds.ServiceRouter,
                $"{{'Name':'a','Routes':[{{'Destination':{{{changes}}}}}]}}"
            ),
            Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                $"{{'Name':'a','Splits':[{{'Weight':100,{changes}}}]}}"
            ),
        ];

        foreach (var proxy in entries.Select(it => new RenderedSidecar(RenderedSidecar.Http, AllHttp, it)))
        {
            Assert.Equal(isValid ? null : 500u, proxy.ParseRoutes("a")[0].DirectResponse?.Status);
            Assert.NotEmpty(proxy.ParseAssignment("a.").Endpoints[0].LbEndpoints);
            Assert.NotEmpty(proxy.ParseListener("b:").FilterChains);
        }
    }

    [Theory]
    [InlineData(0, 0, null)]
    [InlineData(0, 4096, null)]
    [InlineData(0, 100, 100ul)]
    [InlineData(8, 0, 8ul)]
    public void Minimum_ring_size_is_never_zero_or_above_the_maximum(int min, int max, ulong? sent) =>
        Assert.Equal(sent, WithRing(min, max).ParseCluster("a.").RingHashLbConfig.MinimumRingSize);

    [Fact]
    public void Ring_whose_minimum_is_above_its_maximum_is_ignored() =>
        Assert.Null(WithRing(9, 8).ParseCluster("a.").RingHashLbConfig);

    private static RenderedSidecar WithRing(int min, int max) =>
        new(
            RenderedSidecar.Http,
            AllHttp,
            Entry<ServiceResolver>(
                ConfigEntryKinds.ServiceResolver,
                FormattableString.Invariant(
                    $$"""
                    {'Name':'a',
                     'LoadBalancer':{'Policy':'ring_hash','RingHashConfig':{'MinimumRingSize':{{min}},'MaximumRingSize':{{max}} } } }
                    """
                )
            )
        );
}
