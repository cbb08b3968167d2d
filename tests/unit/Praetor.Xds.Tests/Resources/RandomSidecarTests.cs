using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.TestKit;
using Praetor.Xds.Resources;
using Xunit;
using static Praetor.Xds.Tests.GivenNodes;

namespace Praetor.Xds.Tests.Resources;

/// <summary>
/// Goal: no registration or entry makes the renderer throw, or render other bytes the second time. Method: texts in
/// which each <c>&lt;a|b&gt;</c> is a random choice, among them many that validation would reject, through the compiler
/// of chains.
/// </summary>
public sealed class RandomSidecarTests
{
    internal const string Name = "'<a|a|b|A|v.a|*|a b||ü>'";
    internal const string Port = "<9000|9000|9001|0|-1|70000>";
    internal const string Setting = "<1|1|0|-1|1e30|'5'|'x'|null|[1]|{}>";
    internal const string Protocol = "'<http|http|tcp|grpc|http2|x|>'";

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

    internal const string Router = $$"""
        {'Name':{{Name}},'Routes':[{'Match':{'HTTP':{'<PathExact|PathPrefix|PathRegex>':'</|(|/a.*|>','Header':[{'Name':'<h||a\nb>','<Exact|Regex>':'<1|[|>'}]} },
         'Destination':{'Service':{{Name}},'PrefixRewrite':'<|/|\n>','NumRetries':<0|3>} }]}
        """;

    internal const string Splitter = $$"""
        {'Name':{{Name}},'Splits':[{'Service':{{Name}},'Weight':<50|0|-1|1e16>},{'Service':{{Name}},'Weight':<50|100>}]}
        """;

    internal const string Resolver = $$"""
        {'Name':{{Name}},'Failover':{'*':{'Service':{{Name}},'Datacenters':<null|['dc2','dc2']>} },'LoadBalancer':{'Policy':'<|ring_hash|maglev|x>'} }
        """;

    [Fact]
    public void No_registration_or_config_entry_makes_rendering_throw_or_nondeterministic()
    {
        var routed = 0;
        foreach (var seed in TestSeeds.Range(0, 300))
        {
            var random = new Random(seed);
            ConfigEntry[] entries =
            [
                ConfigEntry.Create(ConfigEntryKinds.ServiceRouter, Choose<ServiceRouter>(Router, random)),
                ConfigEntry.Create(ConfigEntryKinds.ServiceSplitter, Choose<ServiceSplitter>(Splitter, random)),
                ConfigEntry.Create(ConfigEntryKinds.ServiceResolver, Choose<ServiceResolver>(Resolver, random)),
                ConfigEntry.Create(
                    ConfigEntryKinds.ProxyDefaults,
                    Choose<ProxyDefaults>("{'Name':'global','Config':{'protocol':'http'}}", random).Normalize()
                ),
            ];
            var proxy = new ProxyResources(new ProxyRegistration(Choose<NodeService>(Registration, random)));

            var (first, second) = (
                new GivenNodes(entries).ResolveState(proxy),
                new GivenNodes(entries).ResolveState(proxy)
            );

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

        Assert.True(TestSeeds.IsShifted || routed > 5, $"Only {routed} proxies had routes.");
    }
}
