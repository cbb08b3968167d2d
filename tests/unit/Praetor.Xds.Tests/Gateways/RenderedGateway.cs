using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Gateways;

/// <summary>The decoded resources and the notes of the gateway <c>gw</c>.</summary>
internal sealed class RenderedGateway(NodeState state)
{
    public RenderedGateway(
        string kind,
        GivenNodes keys,
        string meshGatewayMode = "",
        IReadOnlyDictionary<string, object?>? config = null
    )
        : this(
            keys.ResolveState(
                new ProxyResources(
                    new ProxyRegistration(
                        new NodeService
                        {
                            Kind = kind,
                            ID = "gw",
                            Service = "gw",
                            Port = 8443,
                            Proxy = new()
                            {
                                MeshGateway = new() { Mode = meshGatewayMode },
                                Config = config,
                            },
                        }
                    )
                )
            )
        ) { }

    /// <summary>Makes all services speak HTTP.</summary>
    public static ConfigEntry AllHttp { get; } =
        ProxyProtocol.Filled(
            Entry<ProxyDefaults>(ConfigEntryKinds.ProxyDefaults, "{'Name':'global','Config':{'protocol':'http'}}")
        );

    public string Notes => string.Join('\n', state.Notes);

    public List<Cluster> Clusters => All<Cluster>(ResourceType.Cluster);

    public List<Listener> Listeners => All<Listener>(ResourceType.Listener);

    public List<RouteConfiguration> Routes => All<RouteConfiguration>(ResourceType.Route);

    public List<Secret> Secrets => All<Secret>(ResourceType.Secret);

    /// <summary>From the text of <see cref="GivenNodes.Choose"/>.</summary>
    public static ConfigEntry Entry<T>(string kind, string text, Random? random = null)
        where T : IJsonRecord<T>, IWireRecord<T> =>
        ConfigEntry.Create(kind, GivenNodes.Choose<T>(text, random ?? new Random(0)));

    public static HttpConnectionManager UnpackManager(FilterChain chain) =>
        chain.Filters[^1].TypedConfig.Unpack<HttpConnectionManager>();

    public static CommonTlsContext UnpackTls(FilterChain chain) =>
        chain.TransportSocket.TypedConfig.Unpack<DownstreamTlsContext>().CommonTlsContext;

    /// <summary>Returns the secret with the only certificate that a filter chain presents.</summary>
    public TlsCertificate FindCertificate(FilterChain chain) =>
        Secrets.Single(it => it.Name == UnpackTls(chain).TlsCertificateSdsSecretConfigs.Single().Name).TlsCertificate;

    private List<T> All<T>(ResourceType type)
        where T : IMessage<T>, new()
    {
        Assert.False(state.IsWaiting, Notes);
        var parser = new MessageParser<T>(() => new T());
        return
        [
            .. Assert
                .IsType<ResourceSet>(state.Value)[type]
                .Values.Select(it => parser.ParseFrom(it.Message.Resource.Value)),
        ];
    }
}
