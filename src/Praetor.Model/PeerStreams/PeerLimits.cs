using Praetor.Model.Subscriptions;

namespace Praetor.Model.PeerStreams;

/// <summary>What one peer may send, and make this cluster store. docs/internals/peering.md says what happens at each limit.</summary>
public static class PeerLimits
{
    /// <summary>The length of one message on the wire, as in Consul.</summary>
    public const int MessageBytesMax = 8 * 1024 * 1024;

    /// <summary>Three times an instance whose node and service both have all the metadata that is allowed.</summary>
    public const int InstanceBytesMax = 256 * 1024;

    /// <summary>More than a message has room for, unless the instances have next to no content.</summary>
    public const int InstancesOfServiceMax = 50_000;

    /// <summary>One log entry removes or renames a node with all its instances. The node of a mesh gateway has one for each exported name.</summary>
    public const int InstancesOfNodeMax = 10_000;

    /// <summary>Consul merges the checks of an instance into one.</summary>
    public const int ChecksOfInstanceMax = 8;

    /// <summary>The names in the list of exported services, and the virtual addresses of a peer: fifty times those of a large estate.</summary>
    public const int NamesMax = 50_000;

    /// <summary>All names in the list together: forty characters for each.</summary>
    public const int NamesBytesMax = 2 * 1024 * 1024;

    /// <summary>A root stays in the bundle for some days after a rotation; this is far more than any cluster has at once.</summary>
    public const int RootsMax = 128;

    /// <summary>The servers or the mesh gateways of one datacenter.</summary>
    public const int AddressesMax = 1024;

    /// <summary>What a dialer says of its place: a datacenter, a partition, a region and a zone.</summary>
    public const int RemoteBytesMax = 1024;

    /// <summary>All instances of a peer, each with its node, as a snapshot encodes them: about 150,000 of the usual size.</summary>
    public const long StoredBytesMax = 256 * 1024 * 1024;

    /// <summary>The result of sending a message above <see cref="MessageBytesMax"/>. Nothing was sent, and the stream goes on.</summary>
    public static CallStatus TooLong { get; } = new(CallCode.ResourceExhausted, "the message is too long for a peer");
}
