using System.Security.Cryptography;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Route.V3;
using Google.Protobuf;
using Praetor.Xds.Delta;
using Praetor.Xds.Graph;
using Praetor.Xds.Secrets;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Resources;

/// <summary>The types of resources that proxies get.</summary>
internal enum ResourceType
{
    Cluster,
    Assignment,
    Listener,
    Route,
    Secret,
}

/// <summary>The names of the <see cref="ResourceType"/> values.</summary>
internal static class ResourceTypes
{
    private static readonly (string Url, string Plural)[] Names =
    [
        ("type.googleapis.com/envoy.config.cluster.v3.Cluster", "clusters"),
        ("type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment", "load assignments"),
        ("type.googleapis.com/envoy.config.listener.v3.Listener", "listeners"),
        ("type.googleapis.com/envoy.config.route.v3.RouteConfiguration", "routes"),
        ("type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.Secret", "secrets"),
    ];

    public static IReadOnlyList<ResourceType> All { get; } = Enum.GetValues<ResourceType>();

    public static string Url(this ResourceType type) => Names[(int)type].Url;

    public static string Plural(this ResourceType type) => Names[(int)type].Plural;

    public static ResourceType? Find(string url) =>
        Array.FindIndex(Names, it => it.Url == url) is >= 0 and var found ? (ResourceType)found : null;
}

/// <summary>
/// A resource as it is sent: validated and encoded once, for all proxies that share it. Equal values give equal bytes.
/// </summary>
internal sealed record XdsResource
{
    // The memory overhead in addition to the encoded bytes.
    private const int BytesAround = 384;

    private XdsResource(ResourceType type, VersionedResource message) => (Type, Message) = (type, message);

    public ResourceType Type { get; }

    /// <summary>Shared between streams, and never changed.</summary>
    public VersionedResource Message { get; private init; }

    public string Name => Message.Name;

    /// <summary>The SHA-256 of its bytes, in hex. For a secret, see <see cref="SecretVersion"/>.</summary>
    public string Version => Message.Version;

    /// <summary>
    /// The names of the dependent resources: a cluster's load assignment, or a listener's route configurations.
    /// </summary>
    public IReadOnlyList<string> Children { get; init; } = [];

    /// <summary>The names of the secrets that a listener uses.</summary>
    public IReadOnlyList<string> Secrets { get; init; } = [];

    /// <summary>Whether this is an aggregate cluster, which implements a failover.</summary>
    public bool IsAggregate { get; init; }

    /// <summary>What a sidecar's public listener was rendered from. Null for any other resource.</summary>
    public PublicListenerInputs? Inputs { get; init; }

    /// <summary>What the root certificates for a service's clients were rendered from. Null for any other resource.</summary>
    public InboundTrust? Trust { get; init; }

    /// <summary>
    /// Whether this is a placeholder for a resource that is not known yet. It never replaces a resource that the proxy
    /// has.
    /// </summary>
    public bool IsPlaceholder { get; init; }

    /// <summary>
    /// The key by which extensions select the resource. Null if they cannot select it, as for an exposed path.
    /// </summary>
    public TrafficKey? TrafficKey { get; init; }

    /// <summary>The stream that is charged for this cluster. If two streams set it at once, both pay for a while.</summary>
    public StreamMemory? Payer { get; set; }

    /// <exception cref="RenderException">Envoy would reject the resource, or it is too large.</exception>
    public static XdsResource Create(ResourceType type, string name, IMessage value, RenderBudget budget)
    {
        budget.Charge(value.CalculateSize() + BytesAround);
        return Encode(type, name, EnvoyRules.Checked(value));
    }

    /// <summary>
    /// Creates a load assignment or route configuration without content. Returns null for the other types. An empty secret would
    /// turn off the verification of clients.
    /// </summary>
    public static XdsResource? CreateEmpty(ResourceType type, string name) =>
        type switch
        {
            ResourceType.Assignment => Encode(type, name, new ClusterLoadAssignment { ClusterName = name }),
            ResourceType.Route => Encode(type, name, new RouteConfiguration { Name = name }),
            _ => null,
        };

    private static XdsResource Encode(ResourceType type, string name, IMessage value)
    {
        var bytes = value.ToByteString();
        return new XdsResource(
            type,
            new VersionedResource
            {
                Name = name,
                Version = Convert.ToHexStringLower(SHA256.HashData(bytes.Span)),
                Resource = new() { TypeUrl = type.Url(), Value = bytes },
            }
        );
    }

    /// <summary>Returns a modified copy. The change must not affect the resource's name or children.</summary>
    /// <exception cref="RenderException">Envoy would reject the copy, or it is too large.</exception>
    public XdsResource Changed<T>(Action<T> change, RenderBudget budget)
        where T : IMessage, new()
    {
        // If the change fails, the charge for decoding remains. Otherwise the charge for the copy replaces it.
        budget.Charge(Message.Resource.Value.Length);
        var value = new T();
        value.MergeFrom(Message.Resource.Value);
        change(value);
        budget.Spend(-Message.Resource.Value.Length);
        return this with { Message = Create(Type, Name, value, budget).Message, Payer = null };
    }

    /// <summary>Returns the same bytes under another version.</summary>
    public XdsResource WithVersion(string version) =>
        this with
        {
            Message = new VersionedResource
            {
                Name = Name,
                Version = version,
                Resource = Message.Resource,
            },
        };

    public bool Equals(XdsResource? other) =>
        Version == other?.Version && IsPlaceholder == other.IsPlaceholder && TrafficKey == other.TrafficKey;

    public override int GetHashCode() => Version.GetHashCode(StringComparison.Ordinal);
}
