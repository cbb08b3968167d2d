using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// Stores the index of the last change to each table, node and service. The names are those in Consul's snapshots (type
/// 16 records). Each peer's data has separate indexes.
/// </summary>
internal static class IndexTable
{
    public const string Kvs = "kvs";
    public const string Tombstones = "tombstones";
    public const string Sessions = "sessions";
    public const string Coordinates = "coordinates";
    public const string SystemMetadata = "system-metadata";
    public const string Nodes = "nodes";
    public const string Services = "services";
    public const string Checks = "checks";

    public const string PreparedQueries = "prepared-queries";
    public const string AclBootstrap = "acl-token-bootstrap";
    public const string AclTokens = "acl-tokens";
    public const string AclPolicies = "acl-policies";
    public const string AclRoles = "acl-roles";
    public const string AclBindingRules = "acl-binding-rules";
    public const string AclAuthMethods = "acl-auth-methods";
    public const string ConfigEntries = "config-entries";
    public const string Intentions = "connect-intentions";
    public const string GatewayServices = "gateway-services";
    public const string MeshTopology = "mesh-topology";
    public const string VirtualIPs = "service-virtual-ips";
    public const string ImportedVirtualIPs = "service-virtual-ips.imported";
    public const string CARoots = "connect-ca-roots";
    public const string CAProviderStates = "connect-ca-builtin";
    public const string FederationStates = "federation-states";
    public const string Peerings = "peering";
    public const string PeeringTrustBundles = "peering-trust-bundles";

    /// <summary>Not the index of a change, but the serial number of the certificate that was issued last.</summary>
    public const string CASerial = "connect-ca-builtin-serial";

    /// <summary>A pseudo-kind for the names of services in the mesh.</summary>
    public const string KindConnectEnabled = "connect-enabled";

    /// <summary>A pseudo-kind for the names of external destinations in service-defaults entries.</summary>
    public const string KindDestination = "destination";

    private const string LocalPeer = "~";

    /// <summary>Prefixes an index name with a peer. An empty peer means the local cluster.</summary>
    public static string Scoped(string name, string peer) => $"peer.{GetPeerScope(peer)}:{name}";

    /// <summary>The last change of a node or one of its services.</summary>
    public static string ForNode(string node, string peer) => Scoped("node." + node, peer);

    /// <summary>The last time a node was deleted.</summary>
    public static string NodeExtinction(string peer) => Scoped("node_last_extinction", peer);

    /// <summary>The last change of a service's instances, their nodes or their checks.</summary>
    public static string ForService(ServiceKey service) => $"peer.{GetPeerScope(service.Peer)}:service.{service.Name}";

    /// <summary>The last time a service lost its last instance.</summary>
    public static string ServiceExtinction(string peer) => Scoped("service_last_extinction", peer);

    /// <summary>The last change of a service of a kind.</summary>
    public static string ForKind(string kind) => "service_kind." + KindName(kind);

    /// <summary>The last time the set of names of a kind of services changed.</summary>
    public static string ForKindNames(string kind) => "kind_service_names." + KindName(kind);

    /// <summary>The key of an index, to watch it.</summary>
    public static byte[] Key(string name) => Keys.Create(name);

    /// <summary>An index; null if it was never set.</summary>
    public static ulong? Find(StoreView view, string name) => FindEntry(view, name)?.Value;

    /// <summary>The record of an index, which is the same object until the index changes; null if it was never set.</summary>
    public static IndexEntry? FindEntry(StoreView view, string name) => (IndexEntry?)FindLeaf(view, name)?.Value;

    /// <summary>The greatest of the indexes; 0 if none was ever set.</summary>
    public static ulong Max(StoreView view, params ReadOnlySpan<string> names)
    {
        var max = 0UL;
        foreach (var name in names)
        {
            max = Math.Max(max, Find(view, name) ?? 0);
        }

        return max;
    }

    public static void Set(StoreTransaction transaction, string name, ulong index)
    {
        var leaf = FindLeaf(transaction, name);
        if (leaf is null)
        {
            var enlarged = transaction.EnlargedBytes;
            Schema.Indexes.Put(transaction, new IndexEntry { Key = name, Value = index });

            // Only names with a later dot can contain a client's text. The other indexes are few and exempt from the
            // quota, so that a deletion that creates one is not rejected.
            if (name.LastIndexOf('.') <= "peer".Length)
            {
                transaction.EnlargedBytes = enlarged;
            }
        }
        // One log entry often sets the same index many times.
        else if (((IndexEntry)leaf.Value).Value != index)
        {
            transaction.Set(Schema.Indexes.Tree, leaf.Key, new IndexEntry { Key = name, Value = index });
        }
    }

    /// <summary>Advances both the overall index and the peer's index of a catalog table.</summary>
    public static void SetScoped(StoreTransaction transaction, string name, string peer, ulong index)
    {
        Set(transaction, name, index);
        Set(transaction, Scoped(name, peer), index);
    }

    public static void Remove(StoreTransaction transaction, string name) =>
        Schema.Indexes.Remove(transaction, Keys.Create(name));

    private static RadixLeaf? FindLeaf(StoreView view, string name)
    {
        var key = new KeyWriter(stackalloc byte[KeyWriter.StackSize]);
        key.Name(name);
        return view.Tree(Schema.Indexes.Tree).Find(key.Written);
    }

    private static string GetPeerScope(string peer) => peer.Length == 0 ? LocalPeer : peer;

    /// <summary>
    /// Unknown kinds share one index, because a registration can have any kind and these indexes are never removed.
    /// </summary>
    private static string KindName(string kind) =>
        kind switch
        {
            ServiceKinds.Typical => "typical",
            ServiceKinds.ConnectProxy
            or ServiceKinds.MeshGateway
            or ServiceKinds.TerminatingGateway
            or ServiceKinds.IngressGateway
            or ServiceKinds.ApiGateway
            or KindConnectEnabled
            or KindDestination => kind,
            _ => "unknown",
        };
}
