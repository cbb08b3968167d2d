using Praetor.Model.Catalog;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Gateways;

public sealed class BindAddressTests
{
    /// <summary>Bug: the gateway ignored the list that HCL makes of repeated blocks.</summary>
    [Fact]
    public void Gateway_listens_at_the_address_of_each_repeated_block()
    {
        var service = RenderedSidecar.Json<NodeService>(
            """
            {'Kind':'mesh-gateway','ID':'gw','Service':'gw','Port':8443,'Proxy':{'Config':{'envoy_gateway_bind_addresses':[
             {'lan':[{'address':'10.0.0.1','port':1}]},{'wan':[{'address':'10.0.0.2','port':2}]}]}}}
            """
        );

        var gateway = new RenderedGateway(
            new GivenNodes([]).ResolveState(new ProxyResources(new ProxyRegistration(service)))
        );

        Assert.Contains(gateway.Listeners, static it => it.Name == "lan:10.0.0.1:1");
        Assert.Contains(gateway.Listeners, static it => it.Name == "wan:10.0.0.2:2");
    }
}
