using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;
using Xunit;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Resources;

/// <summary>
/// A large proxy gets all of its services or an error, and other services cannot keep intentions or a leaf certificate
/// from it.
/// </summary>
public sealed class LargeProxyTests
{
    private const string Transparent =
        "'Kind':'connect-proxy','Proxy':{'DestinationServiceName':'web','LocalServicePort':80,'Mode':'transparent'}";
    private const string Terminating = "'Kind':'terminating-gateway'";

    private static readonly AgentSettings AgentSettings = new("dc1", AllowsByDefault: false, []);
    private static readonly string[] Large = [.. Enumerable.Range(0, 90).Select(static it => $"evil{it}")];

    private readonly Dictionary<NodeKey, NodeState> _states = [];
    private readonly List<ConfigEntry> _entries = [];
    private CertificateForm _form;
    private Func<NodeKey, NodeState, NodeState> _change = static (_, made) => made;
    private string[] _names = [.. Large, "good"];

    [Theory]
    [InlineData(Transparent)]
    [InlineData(Terminating)]
    [InlineData("'Kind':'ingress-gateway'")]
    [InlineData("'Kind':'mesh-gateway'")]
    public void Proxy_gets_all_of_5000_services(string proxy)
    {
        _names = [.. Enumerable.Range(0, 5000).Select(static it => $"app{it}")];

        var state = Render(proxy);

        Assert.False(state.IsPartial);
        Assert.Empty(_names.Except(ListServices(state)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Faulty_or_huge_upstreams_affect_neither_the_inbound_listener_nor_other_upstreams(bool isHuge)
    {
        _change = (key, made) =>
            !IsEntryOfLarge(key) ? made
            : isHuge ? made with { Bytes = 1 << 30 }
            : new NodeState().Failed(key, "invalid");

        var state = Render(Transparent);

        AssertInboundIsCurrent(state);
        Assert.Equal(["good"], ListServices(state));
    }

    [Fact]
    public void Sidecar_whose_upstreams_are_too_large_in_total_gets_intentions_and_its_leaf_certificate()
    {
        _change = static (key, made) => IsEntryOfLarge(key) ? made with { Bytes = 1 << 20 } : made;
        var rejections = Rejections.GetTotal(RejectionReason.ProxySize);

        var state = Render(Transparent);

        Assert.True(Rejections.GetTotal(RejectionReason.ProxySize) > rejections);
        AssertInboundIsCurrent(state);
        Assert.Empty(ListServices(state));
        Assert.EndsWith("updates only for its inbound listener", state.Notes[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Sidecar_that_is_too_large_keeps_its_external_authorization()
    {
        const string Fields =
            "'Upstreams':[{'DestinationName':'good','LocalBindPort':1}],'EnvoyExtensions':[{'Name':'builtin/ext-authz','Required':true,"
            + "'Arguments':{'Config':{'GrpcService':{'Target':{'Service':{'Name':'good'}}}}}}]";
        _change = static (key, made) => IsEntryOfLarge(key) ? made with { Bytes = 1 << 20 } : made;

        var state = Render($"{Transparent[..^1]},{Fields}}}");

        AssertInboundIsCurrent(state);
        Assert.Equal(["good"], ListServices(state));
    }

    [Fact]
    public void Terminating_gateway_that_is_too_large_does_not_keep_old_intentions()
    {
        _change = static (key, made) => IsEntryOfLarge(key) ? made with { Bytes = 1 << 20 } : made;

        var resources = Assert.IsType<ResourceSet>(Render(Terminating).Value);

        Assert.Empty(resources.KeptListeners);
        Assert.Empty(resources[ResourceType.Listener]);
    }

    [Fact]
    public void Large_router_at_many_ports_does_not_stop_an_ingress_gateway()
    {
        _names = [Large[0], "good"];
        var route = $"{{'Match':{{'HTTP':{{'PathPrefix':'/{new string('p', 400_000)}'}} }} }}";
        _entries.Add(
            ConfigEntry.Create(
                ConfigEntryKinds.ServiceRouter,
                Json<ServiceRouter>($"{{'Name':'evil0','Routes':[{route}]}}")
            )
        );

        var state = Render("'Kind':'ingress-gateway'", ports: 400);

        Assert.Equal(400, Assert.IsType<ResourceSet>(state.Value)[ResourceType.Listener].Count);
        Assert.EndsWith("larger than 8 MiB", state.Notes[0], StringComparison.Ordinal);
    }

    [Fact]
    public void One_huge_linked_service_does_not_close_a_terminating_gateway()
    {
        _names = [Large[0], "good"];
        _change = static (key, made) => IsEntryOfLarge(key) ? made with { Bytes = 1 << 30 } : made;

        Assert.Equal(["good"], ListServices(Render(Terminating)));
    }

    [Fact]
    public void Large_upstreams_do_not_make_a_required_extension_fail()
    {
        const string Extension =
            "{'Name':'builtin/property-override','Required':true,'Arguments':{'Patches':[{'Op':'add','Path':'/respect_dns_ttl','Value':true,"
            + "'ResourceFilter':{'ResourceType':'cluster','TrafficDirection':'outbound'}}]}}";
        _change = static (key, made) =>
            key is RootsQuery ? made with { Value = new TrustRoots("td.consul", new string('r', 30_000)) } : made;
        FailOverToAll(Large[..20]);

        // Inline root certificates make each cluster large.
        _form = CertificateForm.Inline;

        var state = Render($"{Transparent[..^1]},'EnvoyExtensions':[{Extension}]}}");

        AssertInboundIsCurrent(state);
    }

    private static bool IsEntryOfLarge(NodeKey key) =>
        key is ChainQuery or EntriesQuery && key.Subject.Contains("\"evil", StringComparison.Ordinal);

    private static IEnumerable<string> ListServices(NodeState state) =>
        Assert.IsType<ResourceSet>(state.Value)[ResourceType.Assignment].Keys.Select(static it => it.Split('.')[0]);

    private static void AssertInboundIsCurrent(NodeState state)
    {
        var listener = Assert.IsType<ResourceSet>(state.Value)[ResourceType.Listener]["public_listener:0.0.0.0:9"];
        var leaf = Assert.IsType<ResourceSet>(state.Value)[ResourceType.Secret].GetValueOrDefault("leaf:web", listener);
        var text = Encoding.Latin1.GetString(listener.Message.Resource.Value.Span);
        Assert.Contains("newsource", text, StringComparison.Ordinal);
        Assert.Contains(
            "new certificate",
            Encoding.Latin1.GetString(leaf.Message.Resource.Value.Span),
            StringComparison.Ordinal
        );

        // The stream sends the listener, and removes nothing that the proxy has.
        Assert.True(state is { IsWaiting: false, IsPartial: true });
    }

    private void FailOverToAll(string[] services)
    {
        var targets = string.Join(',', Large.Select(static it => $"{{'Service':'{it}x'}}"));
        _entries.AddRange(
            services.Select(it =>
                ConfigEntry.Create(
                    ConfigEntryKinds.ServiceResolver,
                    Json<ServiceResolver>($$"""{'Name':'{{it}}','Failover':{'*':{'Targets':[{{targets}}]} } }""")
                )
            )
        );
    }

    private NodeState Render(string proxy, int ports = 1)
    {
        var services = string.Join(',', _names.Select(static it => $"{{'Name':'{it}'}}"));
        var listeners = Enumerable
            .Range(1, ports)
            .Select(it => $"{{'Port':{it},'Protocol':'http','Services':[{services}]}}");
        var keys = new GivenNodes([
            .. _entries,
            ConfigEntry.Create(
                ConfigEntryKinds.ProxyDefaults,
                Json<ProxyDefaults>("{'Name':'global','Config':{'protocol':'http'}}").Normalize()
            ),
            ConfigEntry.Create(
                ConfigEntryKinds.IngressGateway,
                Json<IngressGateway>($"{{'Name':'p','Listeners':[{string.Join(',', listeners)}]}}")
            ),
        ])
        {
            Hosts = ["10.0.0.1"],
            Peers = it =>
                it switch
                {
                    ServiceNamesQuery or AllowedUpstreamsQuery { AreDestinations: false } => _names,
                    IntentionsQuery => (Intention[])[new() { SourceName = "newsource", Action = "allow" }],
                    ServiceLeafQuery => new IssuedCert { CertPEM = "new certificate", PrivateKeyPEM = "key" },
                    _ => null,
                },
            Links = Array.ConvertAll(
                _names,
                static it => new GatewayService
                {
                    Service = new() { Name = it },
                    GatewayKind = ServiceKinds.TerminatingGateway,
                }
            ),
        };
        return ResolveState(
            new ProxyResources(
                new(Json<NodeService>($"{{'ID':'p','Service':'p','Port':9,{proxy}}}")) { CertificateForm = _form }
            )
        );

        NodeState ResolveState(NodeKey key) =>
            _states.GetValueOrDefault(key)
            ?? (
                _states[key] =
                    key is IDerived
                        ? RenderContext.Render(key, AgentSettings, ResolveState, new())
                        : _change(key, keys.ResolveState(key))
            );
    }
}
