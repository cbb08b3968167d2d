using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Agent.Local;
using Praetor.Configuration;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;
using HttpExtAuthz = Envoy.Extensions.Filters.Http.ExtAuthz.V3.ExtAuthz;
using NetworkExtAuthz = Envoy.Extensions.Filters.Network.ExtAuthz.V3.ExtAuthz;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>
/// Bug: with <c>Expose.Paths</c> in its service-defaults, a service opened a neighbour's upstream to the network.
/// With an extension, a service sent requests to that upstream.
/// </summary>
public sealed class NeighbourPortsTests
{
    private static readonly ServiceEntry Neighbour = new()
    {
        Service = RenderedSidecar.Json<NodeService>(
            """
            {'Kind':'connect-proxy','ID':'n','Service':'n','Port':21001,'Proxy':{'DestinationServiceName':'billing','LocalServicePort':9000,
             'Mode':'transparent','Upstreams':[{'DestinationName':'db','LocalBindPort':5432},{'DestinationName':'web','LocalBindPort':80}]}}
            """
        ),
    };

    [Theory]
    [InlineData(30000, 5432, false)]
    [InlineData(30000, 9000, false)]
    [InlineData(30000, 15001, false)]
    [InlineData(30000, 8500, false)]
    [InlineData(5432, 9102, false)]
    [InlineData(30000, 9102, true)]
    [InlineData(30000, 80, true)]
    public void Config_entry_exposes_no_port_of_the_agent_or_a_neighbour(int listener, int local, bool isExposed)
    {
        var (names, notes) = Render(listener, local, isFromEntry: true);

        Assert.Equal(isExposed, names.Contains("exposed_path", StringComparison.Ordinal));
        Assert.Equal(!isExposed, notes.Contains("another service's proxy", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(ServiceKinds.IngressGateway, 8080, false)]
    [InlineData(ServiceKinds.ApiGateway, 8080, false)]
    [InlineData(ServiceKinds.IngressGateway, 80, true)]
    public void On_a_node_with_a_gateway_a_config_entry_can_expose_only_the_application_port(
        string kind,
        int local,
        bool isExposed
    ) =>
        Assert.Equal(
            isExposed,
            Render(30000, local, isFromEntry: true, kind).Listeners.Contains("exposed_path", StringComparison.Ordinal)
        );

    [Fact]
    public void Registration_can_expose_any_port() =>
        Assert.Contains("exposed_path", Render(30000, 5432, isFromEntry: false).Listeners, StringComparison.Ordinal);

    [Theory]
    [InlineData("ext-authz", "HttpService", "127.0.0.1:5432", false)]
    [InlineData("ext-authz", "HttpService", "http://localhost:05432", false)]
    [InlineData("ext-authz", "HttpService", "127.0.0.1:8500", false)]
    [InlineData("ext-authz", "GrpcService", "[::1]:9000", false)]
    [InlineData("otel-access-logging", "GrpcService", "127.0.0.1:5432", false)]
    [InlineData("otel-access-logging", "GrpcService", "127.0.0.1:4317", true)]
    [InlineData("ext-authz", "HttpService", "127.0.0.1:9191", true)]
    [InlineData("ext-authz", "HttpService", "127.0.0.1:80", true)]
    public void Extension_calls_no_port_of_the_agent_or_a_neighbour(
        string name,
        string field,
        string uri,
        bool isCalled
    )
    {
        var state = ResolveState(WithExtension(uri, name, field));

        Assert.Equal(isCalled, CallsTarget(state));
        Assert.Equal(
            !isCalled,
            state.Notes.Any(static it => it.Contains("Target.Service instead", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Extension_cannot_call_the_application_port_on_localhost_if_the_application_runs_elsewhere() =>
        Assert.False(
            CallsTarget(ResolveState(WithExtension("127.0.0.1:80", fields: "'LocalServiceAddress':'10.0.0.5'")))
        );

    [Fact]
    public void On_a_node_with_a_gateway_an_extension_cannot_call_an_unknown_port() =>
        Assert.False(CallsTarget(ResolveState(WithExtension("127.0.0.1:9191"), ServiceKinds.IngressGateway)));

    [Fact]
    public void Extension_of_a_registration_can_call_any_port() =>
        Assert.True(CallsTarget(ResolveState(WithExtension("127.0.0.1:5432") with { RegisteredProxy = null })));

    [Fact]
    public void Proxy_with_extensions_counts_as_changed_when_another_proxy_registers_on_its_node()
    {
        var own = WithExtension("127.0.0.1:5432");
        var alone = BuildRegistration(own, ServiceKinds.Typical);

        Assert.True(alone.IsSameAs(BuildRegistration(own, ServiceKinds.Typical)));
        Assert.False(alone.IsSameAs(BuildRegistration(own, ServiceKinds.ConnectProxy)));
    }

    [Theory]
    [InlineData("HttpService", "127.0.0.1:5432", false)]
    [InlineData("GrpcService", "127.0.0.1:5432", false)]
    [InlineData("HttpService", "127.0.0.1:9191", true)]
    public void Optional_authorizer_denies_requests_while_it_is_blocked(string field, string uri, bool failsOpen)
    {
        var manager = ListInboundFilters(WithExtension(uri, field: field))[^1]
            .TypedConfig.Unpack<HttpConnectionManager>();

        Assert.Equal(failsOpen, manager.HttpFilters[^2].TypedConfig.Unpack<HttpExtAuthz>().FailureModeAllow);
    }

    [Fact]
    public void Optional_authorizer_denies_connections_while_it_is_blocked()
    {
        var filters = ListInboundFilters(WithExtension("127.0.0.1:5432", fields: "'Config':{'protocol':'tcp'}"));

        Assert.False(filters[^2].TypedConfig.Unpack<NetworkExtAuthz>().FailureModeAllow);
    }

    private static ServiceEntry WithExtension(
        string uri,
        string name = "ext-authz",
        string field = "GrpcService",
        string fields = RenderedSidecar.Http
    )
    {
        var service = RenderedSidecar.Json<NodeService>(
            $$"""
            {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,
             'Proxy':{'DestinationServiceName':'blog','LocalServicePort':80,{{fields}},'EnvoyExtensions':[
              {'Name':'builtin/{{name}}','Arguments':{'Config':{'{{field}}':{'Target':{'URI':'{{uri}}'} } } } }]} }
            """
        );
        return new ServiceEntry { Service = service, RegisteredProxy = service.Proxy with { EnvoyExtensions = null } };
    }

    private static bool CallsTarget(NodeState state)
    {
        var clusters = Assert.IsType<ResourceSet>(state.Value)[ResourceType.Cluster].Values;
        var target = Assert.Single(clusters, static it => it.Name is "local_ext_authz" or "local_access_log");
        return Cluster.Parser.ParseFrom(target.Message.Resource.Value).LoadAssignment.Endpoints.Count > 0;
    }

    private static List<Envoy.Config.Listener.V3.Filter> ListInboundFilters(ServiceEntry own)
    {
        var listener = Assert.Single(Assert.IsType<ResourceSet>(ResolveState(own).Value)[ResourceType.Listener].Values);
        return [.. Listener.Parser.ParseFrom(listener.Message.Resource.Value).FilterChains[0].Filters];
    }

    private static (string Listeners, string Notes) Render(
        int listener,
        int local,
        bool isFromEntry,
        string neighbourKind = ServiceKinds.ConnectProxy
    )
    {
        var service = RenderedSidecar.Json<NodeService>(
            $$"""
            {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,'Proxy':{'DestinationServiceName':'blog','LocalServicePort':80,
             'Expose':{'Paths':[{'Path':'/x','ListenerPort':{{listener}},'LocalPathPort':{{local}} }]} } }
            """
        );
        var own = new ServiceEntry
        {
            Service = service,
            RegisteredProxy = isFromEntry ? service.Proxy with { Expose = ExposeConfig.Empty } : service.Proxy,
        };
        var state = ResolveState(own, neighbourKind);
        var listeners = Assert.IsType<ResourceSet>(state.Value)[ResourceType.Listener].Keys;
        return (string.Join(' ', listeners), string.Join(' ', state.Notes));
    }

    private static NodeState ResolveState(ServiceEntry own, string neighbourKind = ServiceKinds.ConnectProxy) =>
        new GivenNodes([]).ResolveState(new ProxyResources(BuildRegistration(own, neighbourKind)));

    private static ProxyRegistration BuildRegistration(ServiceEntry own, string neighbourKind)
    {
        var services = new LocalServices(
            LocalView
                .Empty.With(Neighbour with { Service = Neighbour.Service with { Kind = neighbourKind } })
                .With(own),
            static _ => "",
            new Locality(),
            PortsConfig.Default
        );
        var keys = new GivenNodes([]) { Peers = it => it is LocalServicesQuery ? services : null };
        return Assert.IsType<ProxyRegistration>(keys.ResolveState(new RegisteredProxy("p", "")).Value);
    }
}
