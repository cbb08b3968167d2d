using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Resources;

/// <summary>
/// The owner of another service must not keep new intentions from a proxy, by making its own part large or late.
/// </summary>
public sealed class ProxyResourcesTests
{
    private const int NodeBytes = 4 * 1024 * 1024;

    private readonly AgentSettings _site = new("dc1", AllowsByDefault: false, []);
    private GivenNodes _watches = new([]) { Hosts = ["10.0.0.1"], Links = [BuildLink("evil"), BuildLink("good")] };

    [Fact]
    public void Huge_endpoint_lists_of_one_upstream_service_do_not_displace_other_upstreams()
    {
        var proxy = BuildSidecar(
            Enumerable
                .Range(0, 100)
                .Select(it => $"'DestinationName':'evil','Datacenter':'d{it}'")
                .Append("'DestinationName':'good'")
        );

        var state = ResolveState(proxy, (key, made) => key is LoadAssignment ? made with { Bytes = NodeBytes } : made);

        Assert.Contains("good.default.dc1.internal.td.consul", ListNames(state, ResourceType.Assignment));
    }

    [Fact]
    public void After_the_deadline_a_sidecar_is_configured_without_pending_endpoints_but_still_waits_for_intentions()
    {
        var proxy = BuildSidecar(["'DestinationName':'evil'"]);
        var overdue = proxy with { IsOverdue = true };

        var state = ResolveState(overdue, Late(it => it is InstancesQuery));

        Assert.Contains("public_listener:0.0.0.0:21000", ListNames(state, ResourceType.Listener));
        Assert.True(state.IsPartial);
        Assert.True(ResolveState(proxy, Late(it => it is InstancesQuery)).IsWaiting);
        Assert.True(ResolveState(overdue, Late(it => it is IntentionsQuery)).IsWaiting);
    }

    [Fact]
    public void After_the_deadline_a_terminating_gateway_omits_the_pending_service_and_serves_the_others()
    {
        var gateway = new NodeService
        {
            Kind = ServiceKinds.TerminatingGateway,
            ID = "gw",
            Service = "gw",
            Port = 8443,
        };

        var state = ResolveState(
            new ProxyResources(new ProxyRegistration(gateway)) { IsOverdue = true },
            Late(it => it is MeshInstancesQuery { Service: "evil" })
        );

        Assert.Equal(
            ["good.default.dc1.internal.td.consul"],
            new Gateways.RenderedGateway(state)
                .Listeners[0]
                .FilterChains.SelectMany(it => it.FilterChainMatch.ServerNames)
        );
    }

    [Fact]
    public void After_the_deadline_an_ingress_gateway_keeps_the_listener_of_a_pending_service()
    {
        var entry = RenderedSidecar.Json<IngressGateway>(
            "{'Name':'gw','Listeners':[{'Port':80,'Protocol':'tcp','Services':[{'Name':'good'}]}]}"
        );
        _watches = new([ConfigEntry.Create(ConfigEntryKinds.IngressGateway, entry)]) { Hosts = ["10.0.0.1"] };
        var gateway = new NodeService { Kind = ServiceKinds.IngressGateway, Service = "gw" };

        var state = ResolveState(
            new ProxyResources(new ProxyRegistration(gateway)) { IsOverdue = true },
            static (key, made) => key is DerivedBackend ? made with { IsWaiting = true } : made
        );

        Assert.Equal(["good:0.0.0.0:80"], ListNames(state, ResourceType.Listener));
    }

    private static GatewayService BuildLink(string service) =>
        new()
        {
            Service = new() { Name = service },
            GatewayKind = ServiceKinds.TerminatingGateway,
        };

    private static ProxyResources BuildSidecar(IEnumerable<string> upstreams)
    {
        var listed = string.Join(',', upstreams.Select((it, at) => $"{{{it},'LocalBindPort':{at + 1}}}"));
        return new(
            new ProxyRegistration(
                RenderedSidecar.Json<NodeService>(
                    $$"""
                    {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,
                     'Proxy':{'DestinationServiceName':'web','LocalServicePort':80,'Upstreams':[{{listed}}]} }
                    """
                )
            )
        );
    }

    private static Func<NodeKey, NodeState, NodeState> Late(Func<NodeKey, bool> isLate) =>
        (key, made) => isLate(key) ? new NodeState { IsWaiting = true } : made;

    private static IEnumerable<string> ListNames(NodeState state, ResourceType type) =>
        Assert.IsType<ResourceSet>(state.Value)[type].Keys;

    private NodeState ResolveState(NodeKey key, Func<NodeKey, NodeState, NodeState> change) =>
        change(
            key,
            key is IDerived
                ? RenderContext.Render(key, _site, it => ResolveState(it, change), new())
                : _watches.ResolveState(key)
        );
}
