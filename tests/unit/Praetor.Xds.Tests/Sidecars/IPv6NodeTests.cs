using Envoy.Config.Listener.V3;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>Where proxies listen, and which virtual IPs they match, if the agent advertises an IPv6 address.</summary>
public sealed class IPv6NodeTests
{
    private const string Sidecar =
        "'Kind':'connect-proxy','Proxy':{'DestinationServiceName':'web','LocalServicePort':80,";
    private const string Upstream = "'Upstreams':[{'DestinationName':'a','LocalBindPort':1}";
    private const string Exposed = "'Expose':{'Paths':[{'Path':'/up','ListenerPort':2,'LocalPathPort':80}]}";

    /// <summary>Bug: Envoy listened only on IPv4. A plus sign marks an IPv6 socket that also accepts IPv4.</summary>
    [Theory]
    [InlineData(Sidecar + Exposed + "}", "0.0.0.0/2 0.0.0.0/9", "::/2+ ::/9+")]
    [InlineData(Sidecar + Upstream + "]}", "0.0.0.0/9 127.0.0.1/1", "127.0.0.1/1 ::/9+ ::1/1")]
    [InlineData(Sidecar + "'Mode':'transparent'}", "0.0.0.0/9 127.0.0.1/15001", "127.0.0.1/15001 ::/9+ ::1/15001")]
    [InlineData("'Kind':'mesh-gateway'", "0.0.0.0/9", "0.0.0.0/9 ::/9")]
    public void Listeners_without_an_address_accept_both_families_only_on_an_IPv6_node(
        string fields,
        string elsewhere,
        string onIPv6Node
    )
    {
        Assert.Equal(elsewhere, FormatAddresses(Render(fields, isIPv6Node: false)));
        Assert.Equal(onIPv6Node, FormatAddresses(Render(fields, isIPv6Node: true)));
    }

    [Theory]
    [InlineData(Sidecar + "'Config':{'bind_address':'::'}}", "::/9")]
    [InlineData(Sidecar + "'Config':{'bind_address':'0.0.0.0'}}", "0.0.0.0/9")]
    [InlineData("'Address':'fd00::7'," + Sidecar + Exposed + "}", "fd00::7/2 fd00::7/9")]
    [InlineData("'Address':'fd00::7','Kind':'mesh-gateway'", "fd00::7/9")]
    [InlineData(
        Sidecar + "'Upstreams':[{'DestinationName':'a','LocalBindPort':1,'LocalBindAddress':'127.0.0.1'}]}",
        "127.0.0.1/1 ::/9+"
    )]
    [InlineData(
        Sidecar + Upstream + ",{'DestinationName':'b','LocalBindPort':1,'LocalBindAddress':'::1'}]}",
        "127.0.0.1/1 ::/9+ ::1/1"
    )]
    [InlineData(
        Sidecar + "'LocalServiceAddress':'::1','Upstreams':[{'DestinationName':'a','LocalBindPort':80}]}",
        "127.0.0.1/80 ::/9+"
    )]
    public void Explicit_addresses_stay_as_they_are(string fields, string expected) =>
        Assert.Equal(expected, FormatAddresses(Render(fields, isIPv6Node: true)));

    /// <summary>The instances of <c>a</c> try to claim the IPv6 form of the virtual IP of <c>b</c>.</summary>
    [Theory]
    [InlineData("240.0.0.2")]
    [InlineData("2000::ffff:0:2")]
    public void Both_forms_of_a_virtual_IP_lead_to_its_owner(string fromServer)
    {
        var listeners = Render(Sidecar + "'Mode':'transparent'}", isIPv6Node: true, fromServer);

        var outbound = listeners.FindAll(static it => it.Name.StartsWith("outbound", StringComparison.Ordinal));
        Assert.Equal(2, outbound.Count);
        Assert.All(
            outbound,
            static it => Assert.Equal(["2000::ffff:0:1 240.0.0.1", "2000::ffff:0:2 240.0.0.2"], ListMatches(it))
        );
    }

    [Fact]
    public void Other_nodes_match_only_the_form_that_the_servers_send()
    {
        var listeners = Render(Sidecar + "'Mode':'transparent'}", isIPv6Node: false);

        var outbound = listeners.Single(static it => it.Name.StartsWith("outbound", StringComparison.Ordinal));
        Assert.Contains("240.0.0.2", ListMatches(outbound));
    }

    private static IEnumerable<string> ListMatches(Listener listener) =>
        listener.FilterChains.Select(static chain =>
            string.Join(' ', chain.FilterChainMatch.PrefixRanges.Select(static it => it.AddressPrefix))
        );

    private static string FormatAddresses(List<Listener> listeners) =>
        string.Join(
            ' ',
            listeners
                .Select(static it => it.Address.SocketAddress)
                .Select(static it => $"{it.Address}/{it.PortValue}{(it.Ipv4Compat ? "+" : "")}")
                .Order(StringComparer.Ordinal)
        );

    private static List<Listener> Render(string fields, bool isIPv6Node, string virtualIPOfB = "240.0.0.2")
    {
        var service = RenderedSidecar.Json<NodeService>($"{{'ID':'p','Service':'p','Port':9,{fields}}}");
        var settings = GivenNodes.AgentSettings with { IsIPv6Node = isIPv6Node };
        var given = new GivenNodes([]);
        return new RenderedGateway(Resolve(new ProxyResources(new ProxyRegistration(service)))).Listeners;

        NodeState Resolve(NodeKey key) =>
            key switch
            {
                IDerived => RenderContext.Render(key, settings, Resolve, new()),
                ChainQuery query when given.ResolveState(key).Value is DiscoveryChain chain => new NodeState
                {
                    Value = chain with { AutoVirtualIPs = [query.Service == "a" ? "240.0.0.1" : virtualIPOfB] },
                },
                MeshInstancesQuery => new NodeState
                {
                    Value = new Instances(
                        "a",
                        "dc1",
                        [
                            new()
                            {
                                Host = "fd00::5",
                                Port = 80,
                                PlatformIP = "2000::ffff:0:2",
                            },
                        ]
                    ),
                },
                _ => given.ResolveState(key),
            };
    }
}
