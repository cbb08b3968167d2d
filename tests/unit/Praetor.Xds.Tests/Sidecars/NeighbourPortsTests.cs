using Praetor.Agent.Local;
using Praetor.Configuration;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>
/// Bug: with <c>Expose.Paths</c> in its service-defaults, a service opened a neighbour's upstream to the network.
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
    public void Beside_a_gateway_a_config_entry_exposes_only_the_applications_port(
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
        var services = new LocalServices(
            LocalView
                .Empty.With(Neighbour with { Service = Neighbour.Service with { Kind = neighbourKind } })
                .With(own),
            static _ => "",
            new Locality(),
            PortsConfig.Default
        );
        var keys = new GivenNodes([]) { Peers = it => it is LocalServicesQuery ? services : null };
        var registration = Assert.IsType<ProxyRegistration>(keys.StateOf(new RegisteredProxy("p", "")).Value);
        var state = keys.StateOf(new ProxyResources(registration));
        var listeners = Assert.IsType<ResourceSet>(state.Value)[ResourceType.Listener].Keys;
        return (string.Join(' ', listeners), string.Join(' ', state.Notes));
    }
}
