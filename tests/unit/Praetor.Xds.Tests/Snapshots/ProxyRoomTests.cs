using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;
using Xunit;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Snapshots;

/// <summary>Bug: a token for the prefix <c>evil</c> displaced other services from a proxy, with large entries or instances under dozens of names.</summary>
public sealed class ProxyRoomTests
{
    private const string Transparent =
        "'Kind':'connect-proxy','Proxy':{'DestinationServiceName':'web','LocalServicePort':80,'Mode':'transparent'}";
    private const string Ingress = "'Kind':'ingress-gateway'";

    private static readonly string[] Others = ["api", "evict", "pay", "pay-db", "zed"];
    private static readonly string[] Large = [.. Enumerable.Range(0, 90).Select(static it => $"evil{it}")];

    private readonly Dictionary<Fact, FactState> _states = [];
    private readonly List<ConfigEntry> _entries = [];
    private Func<Fact, FactState, FactState> _change = static (_, made) => made;
    private Site _site = new("dc1", AllowsByDefault: false, []) { CostScale = 0.5 };
    private int _ports = 1;

    public static MatrixTheoryData<string, bool, double> Cases =>
        new(
            [Transparent, Ingress, "'Kind':'mesh-gateway'", "'Kind':'terminating-gateway'"],
            [false, true],
            [0.5, 0.01]
        );

    [Theory]
    [MemberData(nameof(Cases))]
    public void Large_services_under_one_prefix_displace_only_each_other(string proxy, bool byInstances, double scale)
    {
        _site = _site with { CostScale = scale };
        _change = (fact, made) =>
            !fact.Subject.Contains("\"evil", StringComparison.Ordinal) ? made
            : byInstances && fact is InstancesQuery ? made with { OwnBytes = 3 << 20 }
            : !byInstances && fact is ChainQuery or EntriesQuery ? made with { Bytes = 1 << 20 }
            : made;

        var state = Render(proxy);

        AssertOthersAreServed(state);
        Assert.InRange(state.Bytes + state.Overhead, 0, (scale * ProxyResources.CostMax) + (24 << 20));
    }

    [Theory]
    [InlineData(4, 90)]
    [InlineData(12, 90)]
    [InlineData(400, 1)]
    public void Gateway_that_repeats_routes_at_many_ports_takes_fewer_large_services(int ports, int count)
    {
        _ports = ports;
        var route = $"{{'Match':{{'HTTP':{{'PathPrefix':'/{new string('p', 400_000)}'}} }} }}";
        _entries.AddRange(
            Large[..count]
                .Select(it =>
                    ConfigEntry.Of(
                        ConfigEntryKinds.ServiceRouter,
                        Json<ServiceRouter>($"{{'Name':'{it}','Routes':[{route}]}}")
                    )
                )
        );

        AssertOthersAreServed(Render(Ingress));
    }

    [Fact]
    public void Large_upstreams_do_not_make_a_required_extension_fail()
    {
        const string Extension =
            "{'Name':'builtin/property-override','Required':true,'Arguments':{'Patches':[{'Op':'add','Path':'/respect_dns_ttl','Value':true,"
            + "'ResourceFilter':{'ResourceType':'cluster','TrafficDirection':'outbound'}}]}}";
        _change = static (fact, made) =>
            fact is RootsQuery ? made with { Value = new TrustRoots("td.consul", new string('r', 30_000)) } : made;
        FailOverToAll(Large, "sequential");

        var state = Render($"{Transparent[..^1]},'EnvoyExtensions':[{Extension}]}}");

        AssertOthersAreServed(state);
    }

    [Fact]
    public void One_upstream_cannot_read_the_instances_of_any_number_of_services()
    {
        _change = static (fact, made) => fact is InstancesQuery ? made with { OwnBytes = 3 << 20 } : made;
        FailOverToAll(["evil"], "order-by-locality");

        Render(
            "'Kind':'connect-proxy','Proxy':{'DestinationServiceName':'web','Upstreams':[{'DestinationName':'evil','LocalBindPort':1}]}"
        );

        Assert.InRange(_states.Keys.OfType<InstancesQuery>().Count(), 1, 5);
    }

    private static void AssertOthersAreServed(FactState state)
    {
        var resources = Assert.IsType<ResourceSet>(state.Value);
        Assert.Null(resources.Refusal);
        Assert.Empty(Others.Except(resources[ResourceType.Assignment].Keys.Select(static it => it.Split('.')[0])));
        Assert.True(state.IsPartial);
    }

    private void FailOverToAll(string[] services, string mode)
    {
        var targets = string.Join(',', Large.Select(static it => $"{{'Service':'{it}x'}}"));
        _entries.AddRange(
            services.Select(it =>
                ConfigEntry.Of(
                    ConfigEntryKinds.ServiceResolver,
                    Json<ServiceResolver>(
                        $$"""{'Name':'{{it}}','Failover':{'*':{'Policy':{'Mode':'{{mode}}'},'Targets':[{{targets}}]} } }"""
                    )
                )
            )
        );
    }

    private FactState Render(string proxy)
    {
        string[] names = [.. Large.Concat(Others).Order(StringComparer.Ordinal)];
        var services = string.Join(',', names.Select(static it => $"{{'Name':'{it}'}}"));
        var listeners = Enumerable
            .Range(1, _ports)
            .Select(it => $"{{'Port':{it},'Protocol':'http','Services':[{services}]}}");
        var facts = new GivenFacts([
            .. _entries,
            ConfigEntry.Of(
                ConfigEntryKinds.ProxyDefaults,
                Json<ProxyDefaults>("{'Name':'global','Config':{'protocol':'http'}}").Normalize()
            ),
            ConfigEntry.Of(
                ConfigEntryKinds.IngressGateway,
                Json<IngressGateway>($"{{'Name':'p','Listeners':[{string.Join(',', listeners)}]}}")
            ),
        ])
        {
            Hosts = ["10.0.0.1"],
            Peers = it => it is ServiceNamesQuery or AllowedUpstreamsQuery { AreDestinations: false } ? names : null,
            Links = Array.ConvertAll(
                names,
                static it => new GatewayService
                {
                    Service = new() { Name = it },
                    GatewayKind = ServiceKinds.TerminatingGateway,
                }
            ),
        };
        return StateOf(new ProxyResources(new(Json<NodeService>($"{{'ID':'p','Service':'p','Port':9,{proxy}}}"))));

        FactState StateOf(Fact fact) =>
            _states.GetValueOrDefault(fact)
            ?? (
                _states[fact] =
                    fact is IPart
                        ? Snapshot.Render(fact, _site, (it, _) => StateOf(it), new())
                        : _change(fact, facts.StateOf(fact))
            );
    }
}
