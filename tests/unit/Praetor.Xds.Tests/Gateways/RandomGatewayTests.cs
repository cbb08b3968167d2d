using Envoy.Config.Route.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.TestKit;
using Praetor.Xds.Resources;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;
using static Praetor.Xds.Tests.Resources.RandomSidecarTests;

namespace Praetor.Xds.Tests.Gateways;

/// <summary>
/// Goal: no registration or entry makes a gateway fail as a whole, vary, or get what Envoy rejects although each field
/// is valid. Method: that of <see cref="Resources.RandomSidecarTests"/>.
/// </summary>
public sealed class RandomGatewayTests
{
    private const string Host = "'<x.org|X.org|x.org:9000|*.x.org|*|a*b|a\\nb|>'";
    private const string Sds = "<null|null|{'ClusterName':'c','CertResource':'r'}|{'CertResource':'r'}>";
    private const string Jwt = "<null|null|null|{'Providers':[{'Name':'p'}]}|{'Providers':[]}>";
    private const string Headers = "{'Add':{'<h|h|h|>':'1'},'Remove':['r']}";

    private const string Registration = $$"""
        {'ID':'gw','Service':'gw','Port':{{Port}},'Address':'<||10.0.0.1|host>','TaggedAddresses':{'wan':{'Address':'<::1|host|>','Port':{{Port}} } },
         'Proxy':{'Config':{'envoy_gateway_bind_tagged_addresses':<true|false|'x'>,
          '<connect_timeout_ms|envoy_dns_discovery_type|envoy_gateway_bind_addresses|envoy_gateway_remote_tcp_enable_keepalive|x>':{{Setting}} } } }
        """;

    private const string Link = $$"""
        {'GatewayKind':'terminating-gateway','Service':{'Name':{{Name}} },'CAFile':'<|/ca>','SNI':{{Host}},'ServiceKind':'<|service|destination>',
         'Port':9000,'Protocol':'http','FromWildcard':true}
        """;

    private const string Defaults = $$"""
        {'Name':{{Name}},'Protocol':{{Protocol}},'Destination':{'Addresses':[{{Host}},'<::1|10.0.0.1>'],'Port':{{Port}} } }
        """;

    private const string Service = $$"""
        {'Name':{{Name}},'Hosts':[{{Host}},{{Host}}],'TLS':{'SDS':{{Sds}} },'RequestHeaders':{{Headers}},'MaxConnections':<0|4294967295>}
        """;

    private const string Ingress = $$"""
        {'Name':'gw','TLS':{'Enabled':<true|false>,'SDS':{{Sds}} },'Listeners':[
         {'Port':9000,'Protocol':'http','Services':[{{Service}},{{Service}},{{Service}}]},{'Port':<9001|-1>,'Protocol':{{Protocol}},'Services':[{{Service}}]}]}
        """;

    private const string ApiListener = $$"""
        {'Name':'<l|m>','Port':{{Port}},'Protocol':'<http|http|tcp>','Hostname':'<||*.x.org>','Default':{'JWT':{{Jwt}} },'MaxRequestHeadersKB':<null|96|0>,
         'TLS':{'Certificates':<null|null|[{'Kind':'inline-certificate','Name':'c'},{'Kind':'file-system-certificate','Name':'c'}]|[{'Name':''}]>} }
        """;

    private const string Rule = $$"""
        {'Filters':{'JWT':{{Jwt}},'Headers':[{{Headers}},{{Headers}}],'URLRewrite':{'Path':'<|/|\n>'} },
         'Matches':[{'Path':{'Match':'<exact|prefix|regex|>','Value':'</|(|>'},'Query':[{'Match':'exact','Name':'<q|q|>'}]}],
         'Services':[{'Name':{{Name}},'Weight':<1|0|-1|2147483647>}<|,{'Name':'b','Weight':2147483647}>]}
        """;

    [Theory]
    [InlineData(ServiceKinds.TerminatingGateway)]
    [InlineData(ServiceKinds.IngressGateway)]
    [InlineData(ServiceKinds.MeshGateway)]
    [InlineData(ServiceKinds.ApiGateway)]
    public void No_registration_or_entry_fails_a_whole_gateway(string kind)
    {
        var served = 0;
        foreach (var seed in TestSeeds.Range(0, 100))
        {
            var random = new Random(seed);
            var keys = GenerateDetails(random);
            var service = GivenNodes.Choose<NodeService>(Registration, random) with { Kind = kind };
            var proxy = new ProxyResources(new ProxyRegistration(service));

            var (first, second) = (keys.ResolveState(proxy), keys.ResolveState(proxy));

            Assert.True(
                first.Value is ResourceSet resources && resources.IsSameAs(Assert.IsType<ResourceSet>(second.Value)),
                $"seed {seed}: {string.Join(' ', first.Notes)}"
            );
            var gateway = new RenderedGateway(first);
            Assert.True(IsConsistent(gateway), $"seed {seed}");
            served += gateway.Listeners.Count > 0 && gateway.Clusters.Count > 0 ? 1 : 0;
        }

        Assert.True(TestSeeds.IsShifted || served > 10, $"Only {served} gateways served something.");
    }

    private static bool IsConsistent(RenderedGateway gateway)
    {
        var clusters = gateway.Clusters.Select(it => it.Name).ToHashSet();
        return gateway.Listeners.All(it =>
                AreDistinct(
                    it.FilterChains.SelectMany(chain =>
                        chain.FilterChainMatch?.ServerNames is { Count: > 0 } names ? names : [""]
                    )
                )
            )
            && gateway.Routes.All(it => AreDistinct(it.VirtualHosts.SelectMany(host => host.Domains)))
            && gateway
                .Routes.SelectMany(it => it.VirtualHosts)
                .SelectMany(it => it.Routes)
                .SelectMany(ListClusters)
                .All(clusters.Contains);

        static bool AreDistinct(IEnumerable<string> names) =>
            names.CountBy(it => it, StringComparer.OrdinalIgnoreCase).All(it => it.Value == 1);

        static IEnumerable<string> ListClusters(Route route) =>
            route.Route_ is not { } action
                ? []
                : action.WeightedClusters?.Clusters.Select(it => it.Name) ?? [action.Cluster];
    }

    private static GivenNodes GenerateDetails(Random random)
    {
        EntryReference[] routes =
        [
            new() { Kind = ConfigEntryKinds.HttpRoute, Name = "r" },
            new() { Kind = ConfigEntryKinds.TcpRoute, Name = "r" },
        ];
        var bound = new BoundApiGateway
        {
            Name = "gw",
            Listeners = [new() { Name = "l", Routes = routes }, new() { Name = "m", Routes = routes }],
        };
        ConfigEntry[] entries =
        [
            AllHttp,
            ConfigEntry.Create(bound.Kind, bound),
            Entry<ServiceRouter>(ConfigEntryKinds.ServiceRouter, Router, random),
            Entry<ServiceSplitter>(ConfigEntryKinds.ServiceSplitter, Splitter, random),
            Entry<ServiceResolver>(ConfigEntryKinds.ServiceResolver, Resolver, random),
            Entry<ServiceResolver>(
                ConfigEntryKinds.ServiceResolver,
                "{'Name':'a','DefaultSubset':'<|v|x>','Subsets':{'<v|*>':{}}}",
                random
            ),
            Entry<ServiceDefaults>(ConfigEntryKinds.ServiceDefaults, Defaults, random),
            Entry<IngressGateway>(ConfigEntryKinds.IngressGateway, Ingress, random),
            Entry<ApiGateway>(
                ConfigEntryKinds.ApiGateway,
                $"{{'Name':'gw','Listeners':[{ApiListener},{ApiListener}]}}",
                random
            ),
            Entry<HttpRoute>(
                ConfigEntryKinds.HttpRoute,
                $"{{'Name':'r','Hostnames':[{Host},{Host}],'Rules':[{Rule},{Rule}]}}",
                random
            ),
            Entry<TcpRoute>(ConfigEntryKinds.TcpRoute, $"{{'Name':'r','Services':[{{'Name':{Name}}}]}}", random),
            Entry<InlineCertificate>(ConfigEntryKinds.InlineCertificate, "{'Name':'c','Certificate':'<x|>'}", random),
            Entry<FileSystemCertificate>(
                ConfigEntryKinds.FileSystemCertificate,
                "{'Name':'c','Certificate':'</c|>','PrivateKey':'/k'}",
                random
            ),
        ];
        return new GivenNodes(entries)
        {
            Links = [.. Enumerable.Range(0, 3).Select(_ => GivenNodes.Choose<GatewayService>(Link, random))],
            Hosts = random.GetItems(["10.0.0.1", "::1", "x.org", ""], random.Next(3)),
        };
    }
}
