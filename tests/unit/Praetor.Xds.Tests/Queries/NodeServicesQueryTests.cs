using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Catalog;
using Praetor.Xds.Queries;
using Xunit;

namespace Praetor.Xds.Tests.Queries;

public sealed class NodeServicesQueryTests
{
    /// <summary>
    /// Bug: each token had a copy of one large registration, which ended the streams of the other proxies on its node.
    /// </summary>
    [Theory]
    [InlineData(ServiceKinds.Typical)]
    [InlineData(ServiceKinds.ConnectProxy)]
    [InlineData(ServiceKinds.MeshGateway)]
    public void Service_that_the_token_may_not_write_is_cached_with_only_its_names(string kind)
    {
        var service = new NodeService
        {
            Kind = kind,
            ID = "id",
            Service = "name",
            Proxy = new() { DestinationServiceName = "destination" },
            Tags = [new string('t', 1 << 20)],
        };

        var kept = Assert.Single(NodeServicesQuery.Kept([service], Authorizer.DenyAll));

        Assert.InRange(kept.HeapBytes(), 0, 1024);
        Assert.Equal((kind, ProxyRegistration.GetIdentity(service)), (kept.Kind, ProxyRegistration.GetIdentity(kept)));
        Assert.Same(service, Assert.Single(NodeServicesQuery.Kept([service], reader: null)));
    }

    /// <summary>Bug: the names of 500 instances with long IDs ended those streams too.</summary>
    [Fact]
    public void Cache_limits_the_size_of_unauthorized_services_but_keeps_all_authorized_services()
    {
        var own = new NodeService { ID = "web", Service = "web" };
        var others = Enumerable.Repeat(new NodeService { ID = new string('i', 1024), Service = "other" }, 500);
        var rules = new RuleSet(
            [new Rule(AclResource.Service, "web", IsPrefix: false, RuleLevel.Write)],
            allowsByDefault: false
        );

        var kept = NodeServicesQuery.Kept([.. others, own], new Authorizer(rules, "")).ToList();

        Assert.InRange(kept.Sum(static it => it.HeapBytes()), 0, 80 * 1024);
        Assert.Same(own, kept[^1]);
    }
}
