using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

public sealed class CatalogPermissionsTests
{
    [Theory]
    [InlineData("", false)]
    [InlineData("""service "web" { policy = "read" }""", false)]
    [InlineData("""service_prefix "" { policy = "read" }""", true)]
    [InlineData("""service "other" { policy = "write" }""", true)]
    public void Consul_CVE_2022_3920_imported_service_is_filtered_regardless_of_local_rules_for_its_name(
        string policy,
        bool isReadable
    ) =>
        Assert.Equal(
            isReadable,
            BuildPermissions(policy).CanRead(new NodeService { Service = "web", PeerName = "east" })
        );

    [Fact]
    public void ACL_filter_returns_the_same_list_object_if_it_removes_nothing()
    {
        Node[] nodes = [new() { Name = "a" }];

        Assert.Same(
            nodes,
            BuildPermissions("""node "a" { policy = "read" }""").Readable(nodes, CatalogPermissions.CanRead)
        );
    }

    [Theory]
    [InlineData("a", "n", "web", true)]
    [InlineData("other", "n", "web", false)]
    [InlineData("a", "other", "web", false)]
    [InlineData("a", "n", "other", false)]
    [InlineData("a", "n", "", false)]
    public void Proxy_state_needs_read_permission_on_its_agent_node_and_service(
        string agent,
        string node,
        string service,
        bool reads
    )
    {
        var permissions = BuildPermissions(
            """
            agent "a" { policy = "read" }
            node "n" { policy = "read" }
            service "web" { policy = "read" }
            """
        );

        Assert.Equal(reads, permissions.CanReadProxy(new ProxyStatus { Node = node, Service = service }, agent));
    }

    private static Authorizer BuildPermissions(string policy)
    {
        Assert.True(PolicyParser.TryParse(policy, out var rules, out _));
        return new Authorizer(new RuleSet(rules, allowsByDefault: false), "a");
    }
}
