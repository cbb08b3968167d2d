using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Protos;

namespace Praetor.State.Tables;

/// <summary>The tables of the service mesh, of peerings and of federation.</summary>
internal static partial class Schema
{
    /// <summary>Routers, splitters, resolvers and ingress gateways by their kind and by each service that they name.</summary>
    public static readonly TableIndex<ConfigEntry> ConfigEntriesByLink = new(
        StoreTree.ConfigEntriesByLink,
        isUnique: false,
        static (entry, ref keys) =>
        {
            foreach (var key in EntryLinks.ListKeys(entry))
            {
                keys.Add(entry.Kind, key);
            }
        }
    );

    /// <summary>Config entries by kind and name.</summary>
    public static readonly Table<ConfigEntry> ConfigEntries = new(
        StoreTree.ConfigEntries,
        static entry => Keys.Create(entry.Kind, entry.Name),
        ConfigEntriesByLink
    );

    /// <summary>Intentions by ID, from before they were config entries (Consul 1.9).</summary>
    public static readonly Table<StoredRecord<Intention>> Intentions = new(
        StoreTree.Intentions,
        static intention => Keys.Create(intention.Value.ID)
    );

    /// <summary>Root certificates by ID.</summary>
    public static readonly Table<StoredRecord<CARoot>> CARoots = new(
        StoreTree.CARoots,
        static root => Keys.Create(root.Value.ID)
    );

    /// <summary>The built-in CA's state, by the ID of its configuration.</summary>
    public static readonly Table<StoredRecord<CAProviderState>> CAProviderStates = new(
        StoreTree.CAProviderStates,
        static state => Keys.Create(state.Value.ID)
    );

    /// <summary>The one configuration of the certificate authority.</summary>
    public static readonly Table<StoredRecord<CAConfiguration>> CAConfiguration = new(
        StoreTree.CAConfiguration,
        static _ => []
    );

    /// <summary>Virtual addresses by peer and service.</summary>
    public static readonly Table<ServiceVirtualIP> VirtualIPs = new(
        StoreTree.VirtualIPs,
        static address => Keys.Create(address.Service.Peer, address.Service.ServiceName.Name)
    );

    /// <summary>
    /// Holds up to two records: the last released virtual IP, which replaces any earlier one, and then the highest IP
    /// ever allocated.
    /// </summary>
    public static readonly Table<FreeVirtualIP> FreeVirtualIPs = new(
        StoreTree.FreeVirtualIPs,
        static address => address.IsCounter ? [1] : [0]
    );

    /// <summary>Federation states by datacenter.</summary>
    public static readonly Table<StoredRecord<FederationState>> FederationStates = new(
        StoreTree.FederationStates,
        static state => Keys.Create(state.Value.Datacenter)
    );

    public static readonly Table<StoredMessage<Peering>> Peerings = new(
        StoreTree.Peerings,
        static peering => Keys.Create(peering.Copy().Id)
    );

    /// <summary>The root certificates of peers, by the peer's name.</summary>
    public static readonly Table<StoredMessage<PeeringTrustBundle>> PeeringTrustBundles = new(
        StoreTree.PeeringTrustBundles,
        static bundle => Keys.Create(bundle.Copy().PeerName)
    );

    /// <summary>The secrets of peerings, by the peering's ID.</summary>
    public static readonly Table<StoredMessage<PeeringSecrets>> PeeringSecrets = new(
        StoreTree.PeeringSecrets,
        static secrets => Keys.Create(secrets.Copy().PeerId)
    );

    /// <summary>
    /// Resources by type, tenancy and name. Nothing reads them here; they are kept for Consul's servers.
    /// </summary>
    public static readonly Table<Resource> Resources = new(StoreTree.Resources, static resource => resource.Key);
}
