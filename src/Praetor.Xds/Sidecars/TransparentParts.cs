using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;

namespace Praetor.Xds.Sidecars;

/// <summary>The addresses by which applications call the instances of a service.</summary>
/// <param name="Virtual">Those that stand for the whole service.</param>
/// <param name="Direct">Those of the instances that may be called directly.</param>
internal sealed record Addresses(IReadOnlyList<string> Virtual, IReadOnlyList<string> Direct);

/// <summary>Takes the addresses from the instances. They stay when only health changes, so no listener is rendered then.</summary>
internal sealed record ClaimedAddresses(InstancesQuery Query) : Part<Addresses>
{
    public override string Subject => Query.Subject;

    public override bool IsCommon => Query.IsCommon;

    protected override Addresses? Render(Snapshot snapshot) =>
        snapshot.Read(Query)?.All is not { } all
            ? null
            : new Addresses(
                Sorted(all.SelectMany(static it => (string[])[it.VirtualIP, it.PlatformIP])),
                Sorted(all.Where(static it => it.IsDialedDirectly).Select(static it => it.Host))
            );

    protected override bool IsSameValue(Addresses before, Addresses after) =>
        before.Virtual.SequenceEqual(after.Virtual) && before.Direct.SequenceEqual(after.Direct);

    private static string[] Sorted(IEnumerable<string> addresses) =>
        [.. addresses.Where(static it => it.Length > 0).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}

/// <summary>The cluster for connections to the instances of a service by their own addresses.</summary>
internal sealed record DirectCluster(string Sni, string Service, string Caller, GoDuration ConnectTimeout)
    : ResourcePart
{
    public override string Subject => $"the direct connections to {GoQuote.Quote(Service)}";

    public static string NameOf(string sni) => $"passthrough~{sni}";

    protected override ResourceSet? Render(Snapshot snapshot)
    {
        if (MeshIdentity.Of(snapshot, Caller) is not { } identity)
        {
            return null;
        }

        var resources = new ResourceSet(snapshot.Budget) { Traffic = Traffic.To(Service) };
        var tls = identity.Outgoing(Sni, identity.IdOf(Service, snapshot.Site.Datacenter));
        resources.Add(Clusters.OfOriginalDestination(NameOf(Sni), ConnectTimeout).Secured(tls));
        return resources;
    }
}

/// <summary>A destination outside the catalog, as a transparent proxy reaches it through terminating gateways.</summary>
/// <param name="Protocol">In lower case.</param>
/// <param name="Port">The one that applications call.</param>
/// <param name="Addresses">Its IP addresses and host names, each with the name of its cluster.</param>
/// <param name="Clusters">Those clusters.</param>
internal sealed record DestinationClusters(
    string Protocol,
    int Port,
    IReadOnlyList<(string Address, string Cluster)> Addresses,
    ResourceSet Clusters
);

/// <summary>Makes the clusters of a destination. It has no value if the service's defaults describe none.</summary>
internal sealed record Destination(string Service, string Caller, GoDuration FetchTimeout) : Part<DestinationClusters>
{
    public override string Subject => $"the destination {GoQuote.Quote(Service)}";

    /// <summary>The name of the cluster of one address, which is also the SNI by which the gateway knows it.</summary>
    public static string ClusterOf(string service, string address, string datacenter, TrustRoots roots) =>
        $"destination.{address.Replace('.', '-').Replace(':', '-')}.{service}.default.{datacenter}.internal.{roots.TrustDomain}";

    protected override DestinationClusters? Render(Snapshot snapshot)
    {
        var entries = snapshot.Read(new EntriesQuery(ConfigEntryKinds.ServiceDefaults, Service));
        if (
            MeshIdentity.Of(snapshot, Caller) is not { } identity
            || entries is not [var entry, ..]
            || entry.As<ServiceDefaults>()
                is not { Destination: { Port: > 0 and <= ushort.MaxValue } destination } defaults
        )
        {
            return null;
        }

        var (resources, addresses) = (
            new ResourceSet(snapshot.Budget) { Traffic = Traffic.To(Service) },
            new List<(string, string)>()
        );
        foreach (var address in destination.Addresses ?? [])
        {
            var name = ClusterOf(Service, address, snapshot.Site.Datacenter, identity.Roots);
            var tls = identity.Outgoing(name, identity.IdOf(Service, snapshot.Site.Datacenter));
            resources.Add(Clusters.OfService(name, default, FetchTimeout).Speaking(defaults.Protocol).Secured(tls));
            resources.Add(new LoadAssignment(name, new DestinationGatewaysQuery(Service)));

            // In one spelling, so that two destinations with the same address are found out.
            addresses.Add((Basics.IPOf(address)?.ToString() ?? NameCase.Lower(address), name));
        }

        return new DestinationClusters(defaults.Protocol, destination.Port, addresses, resources);
    }
}
