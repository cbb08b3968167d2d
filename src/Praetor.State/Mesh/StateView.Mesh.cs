using Praetor.Foundation.Text;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Catalog;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>The cluster ID in SPIFFE IDs. Null if no CA is configured.</summary>
    public Indexed<string?> ClusterId(WatchSet? watch)
    {
        watch?.AddKey(this, Schema.CAConfiguration.Tree, []);
        var stored = CAConfiguration;
        return new(stored?.ModifyIndex ?? 0, stored?.ClusterID);
    }

    /// <summary>The public part of the certificate authority's roots.</summary>
    public IndexedCARoots CARoots(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.CARoots);
        var (configured, cluster) = ClusterId(watch);
        var roots = ToList(Schema.CARoots.Prefix(_view, [])).ConvertAll(static root => root.Value);
        return new IndexedCARoots
        {
            Index = Math.Max(IndexTable.Max(_view, IndexTable.CARoots), configured),
            ActiveRootID = roots.Find(static root => root.Active)?.ID ?? "",
            TrustDomain = cluster is null ? "" : SpiffeId.GetTrustDomain(cluster),
            Roots = roots,
        };
    }

    /// <summary>The roots as they are stored, and the index of their last change.</summary>
    public (IReadOnlyList<StoredRecord<CARoot>> Roots, ulong Index) StoredCARoots() =>
        (ToList(Schema.CARoots.Prefix(_view, [])), IndexTable.Max(_view, IndexTable.CARoots));

    /// <summary>The configuration of the certificate authority, with its secrets; null if there is none.</summary>
    public CAConfiguration? CAConfiguration => Schema.CAConfiguration.Find(_view, [])?.Value;

    /// <summary>The records of the built-in certificate authority, with their keys.</summary>
    public IReadOnlyList<CAProviderState> CAProviderStates =>
        ToList(Schema.CAProviderStates.Prefix(_view, [])).ConvertAll(static state => state.Value);

    /// <summary>
    /// The virtual addresses of one of our own services; null if it has none. The index is then that of the last change
    /// to any virtual address, so that it rises when the service loses its address.
    /// </summary>
    public Indexed<ServiceVirtualIP?> VirtualIPs(WatchSet? watch, string service)
    {
        var key = Keys.Create("", service);
        watch?.AddKey(this, Schema.VirtualIPs.Tree, key);
        var addresses = Schema.VirtualIPs.Find(_view, key);
        return new(addresses?.ModifyIndex ?? IndexTable.Max(_view, IndexTable.VirtualIPs), addresses);
    }

    /// <summary>
    /// A peer's region and zone. Null if the peering does not exist or the peer has not reported them.
    /// </summary>
    public Indexed<Locality?> PeerLocality(WatchSet? watch, string peer)
    {
        var (index, peering) = PeeringByName(watch, peer);
        return new(
            index,
            peering?.Remote?.Locality is { } place ? new Locality { Region = place.Region, Zone = place.Zone } : null
        );
    }

    /// <summary>When the services of any gateway changed last.</summary>
    public ulong GatewayServicesIndex(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.GatewayServices);
        return IndexTable.Max(_view, IndexTable.GatewayServices);
    }

    /// <summary>
    /// The last index at which the name of a typical service, a mesh service or a destination appeared or disappeared.
    /// </summary>
    public ulong ServiceNamesIndex(WatchSet? watch)
    {
        var index = 0UL;
        foreach (
            var kind in (string[])[ServiceKinds.Typical, IndexTable.KindConnectEnabled, IndexTable.KindDestination]
        )
        {
            WatchIndex(watch, IndexTable.ForKindNames(kind));
            index = Math.Max(index, IndexTable.Max(_view, IndexTable.ForKindNames(kind)));
        }

        return index;
    }

    /// <summary>
    /// The names of our own services that have a proxy or a native instance. They change with
    /// <see cref="ServiceNamesIndex"/>.
    /// </summary>
    public IEnumerable<string> MeshServiceNames() =>
        ToList(Schema.ServicesByProxied.Prefix(_view, Keys.Create("")))
            .Select(static record => record.ProxiedName)
            .OfType<string>()
            .Distinct(NameCase.Comparer);
}
