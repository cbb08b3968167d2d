namespace Praetor.Model.PeerStreams;

/// <summary>What one peer may send, and make this cluster store. docs/internals/peering.md says what happens at each limit.</summary>
public static class PeerLimits
{
    /// <summary>As in Consul.</summary>
    public const int MessageBytesMax = 8 * 1024 * 1024;

    /// <summary>Three times an instance whose node and service both have all the metadata that is allowed.</summary>
    public const int InstanceBytesMax = 256 * 1024;

    /// <summary>More than a message has room for, unless the instances have next to no content.</summary>
    public const int InstancesOfServiceMax = 50_000;

    /// <summary>Consul merges the checks of an instance into one.</summary>
    public const int ChecksOfInstanceMax = 8;

    /// <summary>The names in the list of exported services, and the names that are imported: fifty times those of a large estate.</summary>
    public const int NamesMax = 50_000;

    /// <summary>A root stays in the bundle for some days after a rotation; this is far more than any cluster has at once.</summary>
    public const int RootsMax = 128;

    /// <summary>The servers or the mesh gateways of one datacenter.</summary>
    public const int AddressesMax = 1024;
}
