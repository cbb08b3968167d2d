using System.Text;
using System.Text.RegularExpressions;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;
using Xunit;

namespace Praetor.Xds.Tests.Resources;

/// <summary>
/// Goal: no registration or entry makes the renderer throw, or render other bytes the second time. Method: texts in which each <c>&lt;a|b&gt;</c> is
/// a random choice, among them many that validation would refuse, through the compiler of chains.
/// </summary>
public sealed class RandomSidecarTests
{
    private const string Name = "'<a|a|b|A|v.a|*|a b||ü>'";
    private const string Port = "<9000|9000|9001|0|-1|70000>";
    private const string Setting = "<1|1|0|-1|1e30|'5'|'x'|null|[1]|{}>";
    private const string Protocol = "'<http|http|tcp|grpc|http2|x|>'";

    private const string Upstream = $$"""
        {'DestinationName':{{Name}},'DestinationType':'<service|service|prepared_query|>','Datacenter':'<||dc2>','LocalBindPort':{{Port}},
         'LocalBindAddress':'<||::1|host>','MeshGateway':{'Mode':'<||local|remote>'},
         'Config':{'protocol':{{Protocol}},'<connect_timeout_ms|limits|passive_health_check|envoy_cluster_json|envoy_listener_json|x|x>':{{Setting}} } }
        """;

    private const string Registration = $$"""
        {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,'Address':'<||10.0.0.1|host>',
         'Proxy':{'DestinationServiceName':'web','LocalServicePort':<80|80|0|70000>,'Mode':'<|transparent>','Upstreams':[{{Upstream}},{{Upstream}}],
          'Config':{'protocol':{{Protocol}},'<bind_port|local_idle_timeout_ms|max_inbound_connections|envoy_public_listener_json|x|x>':{{Setting}} },
          'Expose':{'Paths':[{'Path':'</|/a b|>','ListenerPort':{{Port}},'LocalPathPort':{{Port}},'Protocol':{{Protocol}} }]},
          'AccessLogs':{'Enabled':<true|false>,'JSONFormat':'<||{}|[>'} } }
        """;

    private const string Router = $$"""
        {'Name':{{Name}},'Routes':[{'Match':{'HTTP':{'<PathExact|PathPrefix|PathRegex>':'</|(|/a.*|>','Header':[{'Name':'<h||a\nb>','<Exact|Regex>':'<1|[|>'}]} },
         'Destination':{'Service':{{Name}},'PrefixRewrite':'<|/|\n>','NumRetries':<0|3>} }]}
        """;

    private const string Splitter = $$"""
        {'Name':{{Name}},'Splits':[{'Service':{{Name}},'Weight':<50|0|-1|1e16>},{'Service':{{Name}},'Weight':<50|100>}]}
        """;

    private const string Resolver = $$"""
        {'Name':{{Name}},'Failover':{'*':{'Service':{{Name}},'Datacenters':<null|['dc2','dc2']>} },'LoadBalancer':{'Policy':'<|ring_hash|maglev|x>'} }
        """;

    [Fact]
    public void No_registration_or_entry_makes_the_renderer_throw_or_vary()
    {
        var routed = 0;
        for (var seed = 0; seed < 300; seed++)
        {
            var random = new Random(seed);
            ConfigEntry[] entries =
            [
                ConfigEntry.Of(ConfigEntryKinds.ServiceRouter, Choose<ServiceRouter>(Router, random)),
                ConfigEntry.Of(ConfigEntryKinds.ServiceSplitter, Choose<ServiceSplitter>(Splitter, random)),
                ConfigEntry.Of(ConfigEntryKinds.ServiceResolver, Choose<ServiceResolver>(Resolver, random)),
                ConfigEntry.Of(
                    ConfigEntryKinds.ProxyDefaults,
                    Choose<ProxyDefaults>("{'Name':'global','Config':{'protocol':'http'}}", random)
                ),
            ];
            var proxy = new ProxyResources(new ProxyRegistration(Choose<NodeService>(Registration, random)));

            var (first, second) = (StateOf(proxy, entries), StateOf(proxy, entries));

            Assert.True(
                first.Value is not null || first.Notes.Count > 0,
                $"seed {seed}: no configuration, and no cause"
            );
            if (first.Value is ResourceSet resources)
            {
                Assert.True(resources.IsSameAs(Assert.IsType<ResourceSet>(second.Value)), $"seed {seed}");
                routed += resources[ResourceType.Route].Count > 0 ? 1 : 0;
            }
        }

        Assert.True(routed > 5, $"Only {routed} proxies had routes.");
    }

    private static T Choose<T>(string text, Random random)
        where T : IJsonRecord<T> =>
        GoJson.Decode<T>(
            Encoding.UTF8.GetBytes(
                Regex
                    .Replace(text, "<([^>]*)>", it => random.GetItems(it.Groups[1].Value.Split('|'), 1)[0])
                    .Replace('\'', '"')
            )
        );

    private static FactState StateOf(Fact fact, ConfigEntry[] entries) =>
        fact is IPart
            ? Snapshot.Render(fact, new Site("dc1", AllowsByDefault: false, []), it => StateOf(it, entries), new())
        : AnswerTo(fact, entries) is { } value ? new FactState { Value = value }
        : new FactState().Failed(fact, "no chain");

    private static object? AnswerTo(Fact query, ConfigEntry[] entries) =>
        query switch
        {
            RootsQuery => new TrustRoots("td.consul", "roots"),
            ServiceLeafQuery => new IssuedCert { CertPEM = "leaf", PrivateKeyPEM = "key" },
            IntentionsQuery => Array.Empty<Intention>(),
            EntriesQuery => Array.Empty<ConfigEntry>(),
            AllowedUpstreamsQuery => (string[])["a", "b"],
            InstancesQuery => new Instances("a", "dc1", []),
            ChainQuery chain => ChainOf(chain, entries),
            _ => throw new NotSupportedException(query.Subject),
        };

    private static DiscoveryChain? ChainOf(ChainQuery query, ConfigEntry[] entries)
    {
        var set = new EntrySet(
            (kind, name) => Array.Find(entries, it => it.Kind == kind && it.Name == name),
            kind => entries.Where(it => it.Kind == kind)
        );
        var request = new DiscoveryChainRequest
        {
            Name = query.Service,
            EvaluateInDatacenter = query.Datacenter.Length > 0 ? query.Datacenter : "dc1",
            OverrideProtocol = query.Protocol,
            OverrideConnectTimeout = query.ConnectTimeout,
            OverrideMeshGateway = new() { Mode = query.GatewayMode },
        };
        return ChainCompiler.TryCompile(set, request, "td.consul", out var chain, out _) ? chain : null;
    }
}
