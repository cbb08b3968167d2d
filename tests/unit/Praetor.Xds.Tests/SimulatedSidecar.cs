using System.Text;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Model.Catalog;
using Praetor.Xds.Delta;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Tests;

/// <summary>
/// A sidecar of <c>web</c> with its xDS stream and a running agent, whose nodes remember their last states. The proxy
/// subscribes to clusters, listeners and their secrets, and rejects each listener that contains <see cref="Marker"/>.
/// </summary>
internal sealed class SimulatedSidecar
{
    public const string Marker = "marked";

    private readonly RememberingAgent _agent = new();
    private readonly HashSet<string> _wantedSecrets = [];

    // The bytes of each secret that the proxy has tried last. Like Envoy, it acknowledges the same bytes without applying them.
    private readonly Dictionary<string, string> _triedSecrets = [];
    private ProxyRegistration? _registration;

    public SimulatedSidecar() => Reconnect();

    public DeltaSession Session { get; private set; } = new();

    /// <summary>The type and the sorted names of each response that had resources.</summary>
    public List<string> Responses { get; } = [];

    /// <summary>The names of the secrets that the proxy rejects. It applies no secret of a response that it rejects.</summary>
    public HashSet<string> BadSecrets { get; } = [];

    /// <summary>The resources that the proxy has accepted.</summary>
    public Dictionary<(ResourceType Type, string Name), VersionedResource> Held { get; } = [];

    /// <summary>The names that the agent has told the proxy to remove.</summary>
    public List<string> Removed { get; } = [];

    /// <summary>Whether the proxy leaves responses with clusters unacknowledged, as Envoy does while they warm.</summary>
    public bool IsWarming { get; set; }

    /// <summary>Whether the proxy rejects all listeners.</summary>
    public bool RejectsAll { get; set; }

    /// <summary>The mode that config entries have merged into the registration.</summary>
    public string MutualTlsMode { get; set; } = "";

    /// <summary>The bytes of the public listener that the proxy has, as text. Empty if it has none.</summary>
    public string PublicListener =>
        string.Concat(
            Held.Where(it => it.Key.Name.StartsWith("public_listener", StringComparison.Ordinal))
                .Select(it => ToText(it.Value))
        );

    /// <summary>Returns the bytes of a secret that the proxy has, as text.</summary>
    public string ReadSecret(string name) => ToText(Held[(ResourceType.Secret, name)]);

    /// <summary>Opens a new stream, as after a restart of the agent, and reports the resources that the proxy has.</summary>
    public void Reconnect()
    {
        Session = new();
        foreach (var type in (ResourceType[])[ResourceType.Cluster, ResourceType.Secret, ResourceType.Listener])
        {
            Session.Receive(
                new DeltaRequest
                {
                    TypeUrl = type.Url(),
                    Subscribe = { _wantedSecrets.Where(_ => type == ResourceType.Secret) },
                    InitialVersions =
                    {
                        Held.Where(it => it.Key.Type == type).ToDictionary(it => it.Key.Name, it => it.Value.Version),
                    },
                }
            );
        }
    }

    /// <summary>Renders the proxy's resources, and exchanges messages until no response is due.</summary>
    /// <param name="fields">Further fields of the registration's <c>Proxy</c>.</param>
    /// <param name="servers">Responds to the queries.</param>
    public ResourceSet Update(string fields, GivenNodes servers)
    {
        var service = RenderedSidecar.Json<NodeService>(
            $"{{'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,'Proxy':{{'DestinationServiceName':'web','LocalServicePort':80,{fields}}}}}"
        );
        var latest = new ProxyRegistration(
            service with
            {
                Proxy = service.Proxy with { MutualTlsMode = MutualTlsMode },
            }
        );
        var proxy = _registration = _registration?.IsSameAs(latest) == true ? _registration : latest;
        var state = _agent.Render(new ProxyResources(proxy), servers);
        var resources = state is { IsWaiting: false, Value: ResourceSet value }
            ? value
            : throw new InvalidOperationException(string.Join('\n', state.Notes));
        for (var round = 0; round < 100; round++)
        {
            Session.Offer(resources, state.IsPartial);
            Session.OfferFallback(
                Session.FallbackSource is { } source
                    ? (XdsResource?)_agent.Render(new FallbackListener(proxy, source), servers).Value
                    : null
            );
            if (Session.Next() is not { } response)
            {
                return resources;
            }

            Reply(response);
        }

        throw new InvalidOperationException("The stream does not come to rest.");
    }

    private static string ToText(VersionedResource resource) => Encoding.Latin1.GetString(resource.Resource.Value.Span);

    private static IEnumerable<string> ListSecrets(ResourceType type, VersionedResource resource) =>
        type switch
        {
            ResourceType.Listener => Listener
                .Parser.ParseFrom(resource.Resource.Value)
                .FilterChains.SelectMany(TlsContexts.ListSecrets),
            ResourceType.Cluster => TlsContexts.ListSecrets(
                Cluster
                    .Parser.ParseFrom(resource.Resource.Value)
                    .TransportSocket?.TypedConfig.Unpack<UpstreamTlsContext>()
                    .CommonTlsContext
            ),
            _ => [],
        };

    private void Reply(DeltaResponse response)
    {
        var type = ResourceTypes.Find(response.TypeUrl)!.Value;
        var rejected = response
            .Resources.Where(it =>
                type == ResourceType.Listener && (RejectsAll || ToText(it).Contains(Marker, StringComparison.Ordinal))
            )
            .ToList();
        var applied = response.Resources.Except(rejected).ToList();
        if (type == ResourceType.Secret)
        {
            applied.RemoveAll(it => _triedSecrets.GetValueOrDefault(it.Name) == ToText(it));
            rejected = applied.FindAll(it => BadSecrets.Contains(it.Name));
            applied = rejected.Count > 0 ? [] : applied;
            applied.Concat(rejected).ToList().ForEach(it => _triedSecrets[it.Name] = ToText(it));
        }

        if (response.Resources.Count > 0)
        {
            Responses.Add(
                $"{type} {string.Join(' ', response.Resources.Select(it => it.Name).Order(StringComparer.Ordinal))}"
            );
        }

        Removed.AddRange(response.Removed);
        response.Removed.ToList().ForEach(name => Held.Remove((type, name)));
        applied.ForEach(it => Held[(type, it.Name)] = it);
        if (applied.SelectMany(it => ListSecrets(type, it)).Where(_wantedSecrets.Add).ToList() is [_, ..] names)
        {
            Session.Receive(new DeltaRequest { TypeUrl = ResourceType.Secret.Url(), Subscribe = { names } });
        }

        if (type == ResourceType.Cluster && IsWarming)
        {
            return;
        }

        Session.Receive(
            new DeltaRequest
            {
                TypeUrl = response.TypeUrl,
                ResponseNonce = response.Nonce,
                Rejection =
                    rejected.Count == 0
                        ? null
                        : new() { Message = $"invalid: {string.Join(", ", rejected.Select(it => it.Name))}" },
            }
        );
    }
}
