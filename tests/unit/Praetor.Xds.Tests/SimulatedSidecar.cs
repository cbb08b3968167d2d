using System.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.Delta;
using Praetor.Xds.Resources;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Tests;

/// <summary>
/// A sidecar of <c>web</c> with its xDS stream and a running agent, whose nodes remember their last states. The proxy
/// subscribes to clusters and listeners, and rejects each listener that contains <see cref="Marker"/>.
/// </summary>
internal sealed class SimulatedSidecar
{
    public const string Marker = "marked";

    private readonly RememberingAgent _agent = new();
    private ProxyRegistration? _registration;

    public SimulatedSidecar()
    {
        Session.Receive(new DeltaRequest { TypeUrl = ResourceType.Cluster.Url() });
        Session.Receive(new DeltaRequest { TypeUrl = ResourceType.Listener.Url() });
    }

    public DeltaSession Session { get; } = new();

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

    private void Reply(DeltaResponse response)
    {
        var type = ResourceTypes.Find(response.TypeUrl)!.Value;
        var rejected = response
            .Resources.Where(it =>
                type == ResourceType.Listener && (RejectsAll || ToText(it).Contains(Marker, StringComparison.Ordinal))
            )
            .ToList();
        Removed.AddRange(response.Removed);
        response.Removed.ToList().ForEach(name => Held.Remove((type, name)));
        response.Resources.Except(rejected).ToList().ForEach(it => Held[(type, it.Name)] = it);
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
