using Praetor.Mesh.Names;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Chains;

/// <summary>What identifies a target of a chain: a service, a subset of it, and a datacenter or a peer.</summary>
internal sealed record TargetName
{
    /// <summary>The only namespace and partition in which services exist. A route can name others.</summary>
    public const string Default = "default";

    public required string Service { get; init; }

    public string Subset { get; init; } = "";

    public string Namespace { get; init; } = Default;

    public string Partition { get; init; } = Default;

    /// <summary>Empty for a target at a peer.</summary>
    public required string Datacenter { get; init; }

    public string Peer { get; init; } = "";

    /// <summary>The key of the target in its chain.</summary>
    public string Id =>
        Peer.Length > 0
            ? $"{Service}.{Namespace}.{Partition}.external.{Peer}"
            : $"{SubsetLabel}{Service}.{Namespace}.{Partition}.{Datacenter}";

    private string SubsetLabel => Subset.Length > 0 ? $"{Subset}." : "";

    /// <summary>
    /// Returns the SNI for connections to the target. It is empty for a target at a peer, which chooses its own names.
    /// </summary>
    public string SniIn(string trustDomain) =>
        Peer.Length > 0
            ? ""
            : MeshNaming.ServiceSni(SubsetLabel + Service, Datacenter, trustDomain, Namespace, Partition);

    /// <summary>
    /// Applies a route, split, redirect or failover to this target. Changing the service clears the subset, and the
    /// peer is never inherited.
    /// </summary>
    /// <param name="change">Its non-empty fields replace the target's values.</param>
    /// <param name="chainDatacenter">The datacenter of a target that leaves a peer without naming one.</param>
    public TargetName With(FailoverTarget change, string chainDatacenter)
    {
        var service = FirstNonEmpty(change.Service, Service);
        return new TargetName
        {
            Service = service,
            Subset = FirstNonEmpty(change.ServiceSubset, service == Service ? Subset : ""),
            Namespace = FirstNonEmpty(change.Namespace, Namespace),
            Partition = FirstNonEmpty(change.Partition, Partition),
            Datacenter =
                change.Peer.Length > 0
                    ? ""
                    : FirstNonEmpty(change.Datacenter, FirstNonEmpty(Datacenter, chainDatacenter)),
            Peer = change.Peer,
        };
    }

    private static string FirstNonEmpty(string named, string otherwise) => named.Length > 0 ? named : otherwise;
}
