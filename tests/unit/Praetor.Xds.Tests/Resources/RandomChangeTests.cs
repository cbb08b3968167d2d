using Envoy.Config.Route.V3;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Mesh;
using Praetor.TestKit;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Validation;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Resources;

/// <summary>
/// Goal: what a proxy gets does not depend on the agent's history, and no stored mistake holds back an intention. Method: each
/// step replaces one config entry or the sidecar's settings, often with invalid ones, and denies another source. A running agent,
/// whose nodes remember their states, is then compared with a new agent. Each <c>&lt;a|b&gt;</c> is a random choice.
/// </summary>
public sealed class RandomChangeTests
{
    private const int Steps = 12;
    private const string Name = "'<a|b>'";
    private const string Headers = "{'Set':{'<h|h|h|Host>':'<1|%PROTOCOL%|%REQ%>'}}";

    private const string Settings = $$"""
        'Mode':'<|transparent>',
        'Upstreams':[{'DestinationName':'a','LocalBindPort':1,'Config':{'<x|x|envoy_cluster_json|envoy_listener_json>':'{'} }],
        'Config':{'protocol':'<http|http|tcp>','<x|x|envoy_local_cluster_json|envoy_listener_tracing_json>':'{'},
        'AccessLogs':{'Enabled':true,'TextFormat':'<%PROTOCOL%|%STATUS%>'},
        'EnvoyExtensions':[{'Name':'builtin/ext-authz','Required':<true|false>,
          'Arguments':{'Config':{'GrpcService':{'Target':{'URI':'localhost:1'} },'StatusOnError':<403|451>} } }]
        """;

    private static readonly Func<Random, ConfigEntry>[] Changes =
    [
        it =>
            Entry<ServiceRouter>(
                ConfigEntryKinds.ServiceRouter,
                $$"""
                {'Name':{{Name}},'Routes':[{'Match':{'HTTP':{'PathRegex':'</x|/y|(>'} },'Destination':{'Service':'<a|b|c>','RequestHeaders':{{Headers}} } }]}
                """,
                it
            ),
        it =>
            Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                $$"""
                {'Name':{{Name}},'Splits':[{'Weight':60},{'Weight':40,'Service':'<c|d>','ResponseHeaders':{{Headers}} }]}
                """,
                it
            ),
        it =>
            Entry<ServiceResolver>(
                ConfigEntryKinds.ServiceResolver,
                """
                {'Name':'<a|b|c>','Failover':{'*':{'Service':'<d|e>'}},'LoadBalancer':{'Policy':'least_request','LeastRequestConfig':{'ChoiceCount':<1|2|3>}}}
                """,
                it
            ),
        it =>
            Entry<JwtProvider>(
                ConfigEntryKinds.JwtProvider,
                "{'Name':'p','JSONWebKeySet':{'Local':{'<JWKS|Filename>':'<e30=|bm8=>'}}}",
                it
            ),
        it =>
            Entry<ServiceDefaults>(
                ConfigEntryKinds.ServiceDefaults,
                """
                {'Name':'web','RateLimits':{'InstanceLevel':{'Routes':[{'PathRegex':'</x|(>','RequestsPerSecond':<1|2>}]}}}
                """,
                it
            ),
        it =>
            Entry<IngressGateway>(
                ConfigEntryKinds.IngressGateway,
                $$"""
                {'Name':'gw','Listeners':[{'Port':80,'Protocol':'http','Services':[{'Name':'a','RequestHeaders':{{Headers}} },{'Name':'b'}]}]}
                """,
                it
            ),
    ];

    [Fact]
    public void Running_agent_renders_what_a_new_agent_renders_and_delivers_each_deny_intention()
    {
        var faulty = 0;
        foreach (var seed in TestSeeds.Range(0, 30))
        {
            var random = new Random(seed);
            var (proxy, gateway) = (new SimulatedSidecar(), new RememberingAgent());
            var entries = new List<ConfigEntry> { AllHttp };
            var settings = GivenNodes.Choose(Settings, random);
            for (var step = 0; step < Steps; step++)
            {
                var changed = random.GetItems(Changes, 1)[0](random);
                entries.RemoveAll(it => (it.Kind, it.Name) == (changed.Kind, changed.Name));
                entries.AddRange(random.Next(6) == 0 ? [] : [changed]);
                settings = random.Next(4) == 0 ? GivenNodes.Choose(Settings, random) : settings;
                faulty += entries.Exists(it => EntryValidation.Validate(it) is not null) ? 1 : 0;
                var servers = CreateServers(entries, $"denied{step}", random);
                var where = $"seed {seed}, step {step}";

                AssertSame(new SimulatedSidecar().Update(settings, servers), proxy.Update(settings, servers), where);
                foreach (var registration in Gateways)
                {
                    AssertSame(
                        new RememberingAgent().RenderProxy(registration, servers),
                        gateway.RenderProxy(registration, servers),
                        where
                    );
                }

                Assert.True(proxy.PublicListener.Contains($"svc/denied{step}$", StringComparison.Ordinal), where);
            }
        }

        Assert.True(faulty > 100, $"Only {faulty} steps had an invalid config entry.");
    }

    private static ProxyRegistration[] Gateways { get; } =
        Array.ConvertAll(
            ["ingress-gateway", "terminating-gateway", "mesh-gateway"],
            it => new ProxyRegistration(
                new()
                {
                    Kind = it,
                    ID = "gw",
                    Service = "gw",
                    Port = 8443,
                }
            )
        );

    /// <summary>The rule that allows all sources names the denied source as an exception.</summary>
    private static GivenNodes CreateServers(List<ConfigEntry> entries, string denied, Random random)
    {
        var source = GivenNodes.Choose<IntentionSource>(
            "{'Permissions':[{'Action':'allow','HTTP':{'PathRegex':'</x|(>'},'JWT':{'Providers':[{'Name':'p'}]}}]}",
            random
        );
        Intention[] intentions =
        [
            new() { SourceName = denied, Action = "deny" },
            new() { SourceName = "a", Permissions = source.Permissions },
            new() { SourceName = "*", Action = "allow" },
        ];
        return new([.. entries])
        {
            Hosts = ["10.0.0.1"],
            Links =
            [
                new()
                {
                    Service = new() { Name = "a" },
                    GatewayKind = "terminating-gateway",
                },
            ],
            Peers = it => it is IntentionsQuery ? intentions : null,
        };
    }

    private static void AssertSame(ResourceSet fresh, ResourceSet running, string where)
    {
        Assert.True(fresh.IsSameAs(running), where);
        var called =
            from resource in running[ResourceType.Route].Values
            from host in RouteConfiguration.Parser.ParseFrom(resource.Message.Resource.Value).VirtualHosts
            from action in host.Routes.Select(it => it.Route_).OfType<RouteAction>()
            from cluster in action.WeightedClusters?.Clusters.Select(it => it.Name) ?? [action.Cluster]
            select cluster;
        Assert.True(called.All(running[ResourceType.Cluster].ContainsKey), $"{where}: a route lacks its cluster");
    }
}
