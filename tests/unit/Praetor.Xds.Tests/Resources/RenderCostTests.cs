using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Resources;

/// <summary>
/// Bug: only what became a resource was counted, so a few small writes could keep a server rendering for minutes.
/// </summary>
public sealed class RenderCostTests
{
    private static readonly string Paths =
        $"'Expose':{{'Paths':[{Listed(1000, it => $"{{'Path':'/','ListenerPort':{it},'LocalPathPort':81}}")}]}}";
    private static readonly string Upstreams =
        $"'Upstreams':[{Listed(300, it => $"{{'DestinationName':'evil','Datacenter':'d{it}','LocalBindPort':{it}}}")},{{'DestinationName':'good','LocalBindPort':999}}]";

    private readonly Dictionary<NodeKey, NodeState> _states = [];
    private GivenNodes _watches = new([]);
    private Func<NodeKey, NodeState, NodeState> _change = static (_, made) => made;

    [Fact]
    public void Upstreams_that_are_too_large_do_not_affect_other_upstreams()
    {
        _change = static (key, made) => key is ChainQuery { Service: "evil" } ? made with { Bytes = 5 << 20 } : made;

        var state = Render(Upstreams);

        Assert.Contains("good:127.0.0.1:999", Assert.IsType<ResourceSet>(state.Value)[ResourceType.Listener].Keys);
        AssertTooLarge(state);
    }

    [Fact]
    public void Graph_node_counts_as_changed_when_its_size_grows_sharply() =>
        Assert.False(new NodeState { Bytes = 1000 }.IsSameAs(new NodeState { Bytes = 4000 }, new RootsQuery()));

    [Fact]
    public void Long_setting_counts_against_the_render_budget_for_each_upstream()
    {
        Render($"{Upstreams},'AccessLogs':{{'TextFormat':'{new string('x', 400_000)}'}}");

        Assert.InRange(CountNodes<ChainQuery>(), 2, 200);
    }

    [Fact]
    public void Long_setting_counts_against_the_render_budget_for_each_exposed_path() =>
        AssertTooLarge(
            Render($"{Paths},'AccessLogs':{{'Enabled':true,'JSONFormat':'{{{new string(' ', 100_000)}}}'}}")
        );

    [Fact]
    public void Searching_the_settings_counts_against_the_render_budget() =>
        AssertTooLarge(Render($"{Paths},'Config':{{{Listed(20_000, it => $"'{it}':1")}}}"));

    [Fact]
    public void Invalid_expressions_count_against_the_render_budget()
    {
        var costly = "(?i)" + string.Concat(Enumerable.Repeat(@"\\pL", 30));
        var routes = Listed(100, _ => "{'PathRegex':'" + costly + "(','RequestsPerSecond':1}");
        var defaults = Json<ServiceDefaults>(
            "{'Name':'web','RateLimits':{'InstanceLevel':{'Routes':[" + routes + "]}}}"
        );
        _watches = new([ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, defaults)]);

        var state = Render(Http);

        AssertTooLarge(state);
        Assert.NotNull(state.Value);
    }

    [Theory]
    [InlineData(1500, 1, "order-by-locality")]
    [InlineData(80, 60_000, "sequential")]
    public void Oversized_failover_is_rejected_before_its_instances_are_queried(
        int count,
        int filterLength,
        string mode
    )
    {
        var subsets = Listed(count, it => $"'s{it}':{{'Filter':'{it}{new string('x', filterLength)}'}}");
        var targets = Listed(count, it => $"{{'ServiceSubset':'s{it}'}}");
        var resolver = Json<ServiceResolver>(
            $$"""{'Name':'evil','Subsets':{ {{subsets}} },'Failover':{'*':{'Policy':{'Mode':'{{mode}}'},'Targets':[{{targets}}]} } }"""
        );
        _watches = new([ConfigEntry.Create(ConfigEntryKinds.ServiceResolver, resolver)]);

        AssertTooLarge(Render("'Upstreams':[{'DestinationName':'evil','LocalBindPort':1}]"));
        Assert.Equal(0, CountNodes<InstancesQuery>());
    }

    [Fact]
    public void Failed_extensions_count_against_the_render_budget()
    {
        const string Extension =
            "{'Name':'builtin/ext-authz','Arguments':{'Config':{'GrpcService':{'Target':{'Service':{'Name':'none'}}}}}}";
        Intention[] intentions = [new() { SourceName = new string('s', 400_000), Action = "allow" }];
        _change = (key, made) => key is IntentionsQuery ? made with { Value = intentions } : made;

        AssertTooLarge(Render($"'EnvoyExtensions':[{Listed(100, _ => Extension)}]"));
    }

    [Fact]
    public void Intentions_count_against_the_render_budget_for_each_filter_list_that_repeats_them()
    {
        var upgrades = Listed(20_000, _ => "{'filters':[{'name':'a'}]}");
        var listener =
            "{'@type':'x/envoy.config.listener.v3.Listener','filterChains':[{'filters':[{'name':'h','typedConfig':{"
            + "'@type':'x/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager',"
            + "'statPrefix':'s','routeConfig':{},'upgradeConfigs':["
            + upgrades
            + "]}}]}]}";
        Intention[] intentions = [new() { SourceName = new string('s', 150_000), Action = "allow" }];
        _change = (key, made) => key is IntentionsQuery ? made with { Value = intentions } : made;

        var quoted = listener.Replace("'", @"\'", StringComparison.Ordinal);
        AssertTooLarge(Render($"'Config':{{'protocol':'http','envoy_public_listener_json':'{quoted}'}}"));
    }

    [Fact]
    public void Overlong_region_and_virtual_address_of_an_instance_are_dropped()
    {
        var text = new string('x', 2000);
        var service = Json<NodeService>(
            $$"""{'Locality':{'Region':'{{text}}'},'TaggedAddresses':{'virtual':{'Address':'{{text}}'} } }"""
        );

        var instance = Instance.Create(new CheckServiceNode { Service = service }, "web", isRemote: false);

        Assert.Equal((Place.Unknown, ""), (instance.Place, instance.PlatformIP));
    }

    private static string Listed(int count, Func<int, string> item) =>
        string.Join(',', Enumerable.Range(1, count).Select(item));

    private static void AssertTooLarge(NodeState state) =>
        Assert.Contains(state.Notes, it => it.Contains("larger than", StringComparison.Ordinal));

    private int CountNodes<T>() => _states.Keys.OfType<T>().Count();

    private NodeState Render(string fields)
    {
        var service = Json<NodeService>(
            $$"""{'Kind':'connect-proxy','ID':'p','Port':1,'Proxy':{'DestinationServiceName':'web','LocalServicePort':80,{{fields}} } }"""
        );
        return ResolveState(new ProxyResources(new ProxyRegistration(service)));
    }

    private NodeState ResolveState(NodeKey key) =>
        _states.GetValueOrDefault(key)
        ?? (
            _states[key] =
                key is IDerived
                    ? RenderContext.Render(
                        key,
                        new AgentSettings("dc1", AllowsByDefault: false, []),
                        ResolveState,
                        new()
                    )
                    : _change(key, _watches.ResolveState(key))
        );
}
