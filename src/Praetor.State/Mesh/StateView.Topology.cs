using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    private static readonly BranchValues<ConfigEntry, IReadOnlyList<string>> Destinations = new(
        Schema.ConfigEntries,
        static entries =>
            [
                .. entries
                    .Select(static it => it.As<ServiceDefaults>())
                    .Where(static it => it.Destination is not null)
                    .Select(static it => it.Name),
            ]
    );

    /// <summary>The names of the local services of a kind, sorted without regard to case.</summary>
    /// <param name="watch">Watches all names of the kind, regardless of the filter.</param>
    /// <param name="kind">The service kind.</param>
    /// <param name="among">The only names to look for, without regard to case; null for all.</param>
    public Indexed<IReadOnlyList<string>> ListNamesByKind(
        WatchSet? watch,
        string kind,
        IEnumerable<string>? among = null
    )
    {
        WatchIndex(watch, IndexTable.ForKindNames(kind));
        var prefixes =
            SortNames(among)?.Select(name => KindNames.BuildPrefix(kind, name)) ?? [KindNames.BuildPrefix(kind, null)];
        var names = prefixes.SelectMany(prefix => ToList(Schema.KindNames.Prefix(_view, prefix)));
        return new(IndexTable.Max(_view, IndexTable.ForKindNames(kind)), [.. names.Select(static it => it.Name)]);
    }

    /// <summary>
    /// The instances of our own services of a kind, by service, node and ID. Changes of other kinds wake no query.
    /// </summary>
    public Indexed<IReadOnlyList<CheckServiceNode>> ListInstancesByKind(WatchSet? watch, string kind)
    {
        var changes = IndexTable.Scoped(IndexTable.ForKind(kind), peer: "");
        WatchIndex(watch, changes);

        // Watch each name too. An instance that changes its kind advances only the indexes of its new kind, its name
        // and the service table.
        var instances = ListNamesByKind(null, kind)
            .Value.SelectMany(name => CheckServiceNodes(watch, ServiceKey.Local(name)).Value);
        return new(
            IndexTable.Max(_view, changes, IndexTable.Scoped(IndexTable.Services, peer: "")),
            [.. instances.Where(it => it.Service?.Kind == kind)]
        );
    }

    /// <summary>The names of the services outside of the mesh that <c>service-defaults</c> describe.</summary>
    public Indexed<IReadOnlyList<string>> DestinationNames(WatchSet? watch)
    {
        var changes = IndexTable.ForKindNames(IndexTable.KindDestination);
        WatchIndex(watch, changes);
        return new(
            IndexTable.Max(_view, changes),
            Destinations.Get(_view, Keys.Create(ConfigEntryKinds.ServiceDefaults))
        );
    }

    /// <summary>
    /// The names that a transparent proxy can reach: those of ordinary services, and then all others that have a
    /// virtual address.
    /// </summary>
    /// <param name="watch">Watches all names, regardless of the filter.</param>
    /// <param name="among">The only names to look for, without regard to case; null for all.</param>
    public Indexed<IReadOnlyList<string>> ReachableNames(WatchSet? watch, IEnumerable<string>? among = null)
    {
        var (index, typical) = ListNamesByKind(watch, ServiceKinds.Typical, among);
        WatchIndex(watch, IndexTable.VirtualIPs);
        var prefixes = SortNames(among)?.Select(static it => Keys.Create("", it)) ?? [Keys.Create("")];
        var addressed = prefixes
            .SelectMany(prefix => ToList(Schema.VirtualIPs.Prefix(_view, prefix)))
            .Select(static it => it.Service.ServiceName.Name);
        return new(
            Math.Max(index, IndexTable.Max(_view, IndexTable.VirtualIPs)),
            [.. typical.Union(addressed, NameCase.Comparer)]
        );
    }

    private static IEnumerable<string>? SortNames(IEnumerable<string>? names) =>
        names?.OrderBy(NameCase.Lower, StringComparer.Ordinal);

    /// <summary>The imported services that have a virtual address: those that peers export for the mesh.</summary>
    public Indexed<IReadOnlyList<PeeredServiceName>> ImportedMeshNames(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.ImportedVirtualIPs);
        var index = IndexTable.Max(_view, IndexTable.ImportedVirtualIPs);
        return new(
            index,
            index == 0
                ? []
                :
                [
                    .. ToList(Schema.VirtualIPs.Prefix(_view, []))
                        .Select(static it => it.Service)
                        .Where(static it => it.Peer.Length > 0),
                ]
        );
    }

    /// <summary>All proxies and native instances of our own services. The index is that of all services.</summary>
    public Indexed<IReadOnlyList<NodeService>> MeshInstances(WatchSet? watch)
    {
        watch?.AddPrefix(this, Schema.ServicesByProxied.Tree, Keys.Create(""));
        return new(
            IndexTable.Max(_view, IndexTable.Scoped(IndexTable.Services, peer: "")),
            ToList(Schema.ServicesByProxied.Prefix(_view, Keys.Create(""))).ConvertAll(static it => it.Service)
        );
    }

    /// <summary>
    /// Whether one of our own services has a proxy or a native instance. It changes with
    /// <see cref="ServiceNamesIndex"/>.
    /// </summary>
    public bool IsInMesh(string service) => Schema.ServicesByProxied.Any(_view, Keys.Create("", service));

    /// <summary>The federation states, by datacenter.</summary>
    public Indexed<IReadOnlyList<FederationState>> FederationStates(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.FederationStates);
        return new(
            IndexTable.Max(_view, IndexTable.FederationStates),
            ToList(Schema.FederationStates.Prefix(_view, [])).ConvertAll(static it => it.Value)
        );
    }
}
