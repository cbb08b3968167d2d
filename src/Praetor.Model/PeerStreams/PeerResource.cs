using Praetor.Model.Catalog;
using Praetor.Model.Protos;

namespace Praetor.Model.PeerStreams;

/// <summary>What a <see cref="PeerResponse"/> carries.</summary>
public abstract record PeerResource;

/// <summary>All instances of the service that the response's ID names.</summary>
public sealed record InstancesResource(IReadOnlyList<CheckServiceNode> Instances) : PeerResource;

/// <summary>The names of all services that are exported to the receiver.</summary>
public sealed record NamesResource(IReadOnlyList<string> Names) : PeerResource;

/// <summary>The root certificates of the sender's mesh.</summary>
public sealed record RootsResource(PeeringTrustBundle Bundle) : PeerResource;

/// <summary>Where the dialer reaches the acceptor, as <c>host:port</c>.</summary>
public sealed record AddressesResource(IReadOnlyList<string> Addresses) : PeerResource;

/// <summary>A resource that could not be decoded, or has too many parts; never sent.</summary>
public sealed record MalformedResource(string Fault) : PeerResource;

/// <summary>The types of resources, as requests and responses name them.</summary>
public static class ResourceUrls
{
    public const string Instances = Prefix + "peerstream.ExportedService";
    public const string Names = Prefix + "peerstream.ExportedServiceList";
    public const string Roots = Prefix + "peering.PeeringTrustBundle";
    public const string Addresses = Prefix + "peering.PeeringServerAddresses";

    private const string Prefix = "type.googleapis.com/hashicorp.consul.internal.";

    public static bool IsKnown(string url) => url is Instances or Names or Roots or Addresses;
}
