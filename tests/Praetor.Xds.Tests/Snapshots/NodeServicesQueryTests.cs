using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Xds.Snapshots;
using Xunit;

namespace Praetor.Xds.Tests.Snapshots;

public sealed class NodeServicesQueryTests
{
    /// <summary>Bug: each token had a copy of one large registration, which ended the streams of the other proxies on its node.</summary>
    [Theory]
    [InlineData(ServiceKinds.Typical)]
    [InlineData(ServiceKinds.ConnectProxy)]
    [InlineData(ServiceKinds.MeshGateway)]
    public void Token_keeps_only_the_names_of_a_service_that_it_may_not_serve(string kind)
    {
        var service = new NodeService
        {
            Kind = kind,
            ID = "id",
            Service = "name",
            Proxy = new() { DestinationServiceName = "destination" },
            Tags = [new string('t', 1 << 20)],
        };

        var kept = new NodeServicesQuery("n", IsMerged: true, Authorizer.DenyAll).Kept(service);

        Assert.InRange(kept.HeapBytes(), 0, 1024);
        Assert.Equal((kind, ProxyRegistration.IdentityOf(service)), (kept.Kind, ProxyRegistration.IdentityOf(kept)));
        Assert.Same(service, new NodeServicesQuery("n", IsMerged: true, Authorizer.ManageAll).Kept(service));
    }
}
