using System.Text;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;
using Xunit;

namespace Praetor.Xds.Tests;

/// <summary>
/// The resources of a sidecar of <c>web</c> with the HTTP upstream <c>a</c> and the TCP upstream <c>b</c>. JSON has
/// single quotes.
/// </summary>
/// <param name="fields">Further fields of its <c>Proxy</c>.</param>
/// <param name="entries">What the servers have.</param>
internal sealed class RenderedSidecar(string fields, params ConfigEntry[] entries)
{
    public const string Http = "'Config':{'protocol':'http'}";

    public Version? EnvoyVersion { get; init; }

    public CertificateForm CertificateForm { get; init; }

    public Locality? Locality { get; init; }

    public Func<InstancesQuery, Instance[]> ListInstances { get; init; } =
        _ => [new() { Host = "10.0.0.1", Port = 80 }];

    /// <summary>See <see cref="GivenNodes.Peers"/>.</summary>
    public Func<NodeKey, object?> Peers { get; init; } = _ => null;

    public NodeState State =>
        field ??= ResolveState(new ProxyResources(Registration()) { EnvoyVersion = EnvoyVersion });

    public ResourceSet Resources => Assert.IsType<ResourceSet>(State.Value);

    /// <summary>Unlike <see cref="GivenNodes.Choose"/>, it takes angle brackets as they are.</summary>
    public static T Json<T>(string text)
        where T : IJsonRecord<T> => GoJson.Decode<T>(Encoding.UTF8.GetBytes(text.Replace('\'', '"')));

    public Listener ParseListener(string prefix) => Listener.Parser.ParseFrom(Find(ResourceType.Listener, prefix));

    public Cluster ParseCluster(string prefix) => Cluster.Parser.ParseFrom(Find(ResourceType.Cluster, prefix));

    public Secret ParseSecret(string name) => Secret.Parser.ParseFrom(Find(ResourceType.Secret, name));

    public ClusterLoadAssignment ParseAssignment(string prefix) =>
        ClusterLoadAssignment.Parser.ParseFrom(Find(ResourceType.Assignment, prefix));

    public IList<Route> ParseRoutes(string prefix) =>
        RouteConfiguration.Parser.ParseFrom(Find(ResourceType.Route, prefix)).VirtualHosts[0].Routes;

    public HttpConnectionManager UnpackManager(string prefix) =>
        ParseListener(prefix).FilterChains[0].Filters[^1].TypedConfig.Unpack<HttpConnectionManager>();

    /// <summary>The last words of the names of a listener's filters; of the HTTP filters if it has any.</summary>
    public string FormatFilters(string prefix)
    {
        var chain = ParseListener(prefix).FilterChains[0];
        var names = ListenerStyle.ManagerIn(chain) is null
            ? chain.Filters.Select(it => it.Name)
            : UnpackManager(prefix).HttpFilters.Select(it => it.Name);
        return string.Join(' ', names.Select(it => it.Split('.')[^1]));
    }

    private ByteString Find(ResourceType type, string prefix) =>
        Resources[type]
            .Values.Single(it => it.Name.StartsWith(prefix, StringComparison.Ordinal))
            .Message.Resource.Value;

    private ProxyRegistration Registration() =>
        new(
            Json<NodeService>(
                $$"""
                {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,'Proxy':{'DestinationServiceName':'web','LocalServicePort':80,
                 'Upstreams':[{'DestinationName':'a','LocalBindPort':1,'Config':{'protocol':'http'} },{'DestinationName':'b','LocalBindPort':2}],
                 {{fields}} } }
                """
            ) with
            {
                Locality = Locality,
            }
        )
        {
            CertificateForm = CertificateForm,
        };

    private NodeState ResolveState(NodeKey key) =>
        key switch
        {
            IDerived => RenderContext.Render(
                key,
                new AgentSettings("dc1", AllowsByDefault: false, []),
                ResolveState,
                new()
            ),
            _ when Peers(key) is { } value => new NodeState { Value = value },
            InstancesQuery query => new NodeState { Value = new Instances("a", "dc1", ListInstances(query)) },
            _ => new GivenNodes(entries).ResolveState(key),
        };
}
