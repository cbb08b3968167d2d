using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Xunit;

namespace Praetor.Http.Tests.Catalog;

/// <summary>The form in which the HTTP API shows virtual IPs.</summary>
public sealed class AddressTranslationTests
{
    private const string IPv6Node = "advertise_addr = \"fd00::1\"";
    private const string DualStackNode = "advertise_addr_ipv6 = \"fd00::1\"";

    // The second address is stored like this in a data directory of Consul 1.22. The last one is no virtual IP of ours.
    private static readonly SortedList<string, ServiceAddress> Tagged = new(StringComparer.Ordinal)
    {
        ["consul-virtual"] = new() { Address = "240.0.0.1" },
        ["consul-virtual:db"] = new() { Address = "2000::ffff:0:2" },
        ["virtual"] = new() { Address = "240.0.0.3" },
    };

    [Theory]
    [InlineData("/v1/health/connect/web")]
    [InlineData("/v1/catalog/connect/web")]
    [InlineData("/v1/catalog/node/n")]
    [InlineData("/v1/catalog/node-services/n")]
    public async Task Only_an_IPv6_node_shows_the_IPv6_form_in_tagged_addresses(string path)
    {
        var (node, service) = (new Node { Name = "n" }, new NodeService { ID = "p", TaggedAddresses = Tagged });
        object reply = path.Split('/')[2..4] switch
        {
            ["health", _] => new IndexedCheckServiceNodes { Nodes = [new() { Node = node, Service = service }] },
            [_, "connect"] => new IndexedServiceNodes { ServiceNodes = [new() { ServiceTaggedAddresses = Tagged }] },
            [_, "node"] => new IndexedNodeServices
            {
                NodeServices = new()
                {
                    Node = node,
                    Services = new SortedList<string, NodeService> { ["p"] = service },
                },
            },
            _ => new IndexedNodeServiceList
            {
                NodeServices = new() { Node = node, Services = [service] },
            },
        };

        var stored = await GetAsync(DualStackNode, path, reply);

        Assert.Contains("\"240.0.0.1\"", stored, StringComparison.Ordinal);
        Assert.Equal(
            stored.Replace("240.0.0.1", "2000::ffff:0:1", StringComparison.Ordinal),
            await GetAsync(IPv6Node, path, reply)
        );
    }

    [Theory]
    [InlineData(DualStackNode, "240.0.0.3")]
    [InlineData(IPv6Node, "2000::ffff:0:3")]
    public async Task Discovery_chain_has_the_form_of_the_node(string config, string expected)
    {
        var reply = new DiscoveryChainReply { Chain = new() { AutoVirtualIPs = ["240.0.0.3"] } };

        var body = await GetAsync(config, "/v1/discovery-chain/web", reply);

        Assert.Contains($"\"AutoVirtualIPs\":[\"{expected}\"]", body, StringComparison.Ordinal);
    }

    private static async Task<string> GetAsync(string config, string path, object reply)
    {
        await using var agent = await ScriptedAgent.StartAsync(config, _ => reply);
        return await agent.Client.GetStringAsync(path);
    }
}
