using System.Runtime.InteropServices;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;
using Praetor.Model.Coordinates;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Sessions;

namespace Praetor.State.Tables;

/// <summary>All tables and their indexes. A tree's number is its position in a root, and is never persisted.</summary>
internal static partial class Schema
{
    /// <summary>How many trees a root has.</summary>
    public static readonly int TreeCount = Enum.GetValues<StoreTree>().Length;

    /// <summary>The name of a tree's table or index, for logs.</summary>
    public static string GetTreeName(int tree) => ((StoreTree)tree).ToString();

    /// <summary>Nodes by their ID, for those that have one.</summary>
    public static readonly TableIndex<Node> NodesById = new(
        StoreTree.NodesById,
        isUnique: true,
        static (node, ref keys) =>
        {
            if (node.ID.Length > 0)
            {
                keys.Add(node.PeerName, node.ID);
            }
        }
    );

    /// <summary>Nodes by peer and address, in the form of <see cref="AddressKey"/>.</summary>
    public static readonly TableIndex<Node> NodesByAddress = new(
        StoreTree.NodesByAddress,
        isUnique: false,
        static (node, ref keys) => keys.Add(AddressKey(node.Address, node.PeerName))
    );

    /// <summary>Nodes by peer and by each pair of their metadata. See <see cref="NodeMetaIndex"/>.</summary>
    public static readonly TableIndex<Node> NodesByMeta = new(
        StoreTree.NodesByMeta,
        isUnique: false,
        NodeMetaIndex.AddKeys
    );

    /// <summary>Nodes by peer and name.</summary>
    public static readonly Table<Node> Nodes = new(
        StoreTree.Nodes,
        static node => Keys.Create(node.PeerName, node.Name),
        NodesById,
        NodesByAddress,
        NodesByMeta
    );

    /// <summary>Services that take mesh traffic for a service, by peer and the name of that service.</summary>
    public static readonly TableIndex<ServiceRecord> ServicesByProxied = new(
        StoreTree.ServicesByProxied,
        isUnique: false,
        static (record, ref keys) =>
        {
            if (record.ProxiedName is { } name)
            {
                keys.Add(record.Service.PeerName, name);
            }
        }
    );

    /// <summary>
    /// Services that have an address of their own, by peer and address, in the form of <see cref="AddressKey"/>.
    /// </summary>
    public static readonly TableIndex<ServiceRecord> ServicesByAddress = new(
        StoreTree.ServicesByAddress,
        isUnique: false,
        static (record, ref keys) =>
        {
            if (record.Service.Address.Length > 0)
            {
                keys.Add(AddressKey(record.Service.Address, record.Service.PeerName));
            }
        }
    );

    /// <summary>Services by peer, node and service ID.</summary>
    public static readonly Table<ServiceRecord> Services = new(
        StoreTree.Services,
        static record => Keys.Create(record.Service.PeerName, record.Node, record.Service.ID),
        ServicesByProxied,
        ServicesByAddress
    );

    /// <summary>Each service joined with its node and checks, by peer, service name, node and service ID.</summary>
    public static readonly Table<CheckServiceNode> Instances = new(
        StoreTree.Instances,
        // Not null: an instance is made of a node and a service.
        static instance =>
            Keys.Create(instance.Node!.PeerName, instance.Service!.Service, instance.Node.Name, instance.Service.ID)
    );

    /// <summary>Derived from the services: how many have each peer, kind and name.</summary>
    public static readonly Table<KindName> KindNames = new(StoreTree.KindNames, static name => name.Key);

    /// <summary>
    /// Caches long lists of node-level checks by peer and node, so that a node's service instances share one list.
    /// </summary>
    public static readonly Table<HealthCheck[]> SharedNodeChecks = new(
        StoreTree.SharedNodeChecks,
        static checks => Keys.Create(checks[0].PeerName, checks[0].Node)
    );

    /// <summary>Checks by peer, node and service ID; those of the node itself have an empty service ID.</summary>
    public static readonly TableIndex<HealthCheck> ChecksByService = new(
        StoreTree.ChecksByService,
        isUnique: false,
        static (check, ref keys) => keys.Add(check.PeerName, check.Node, check.ServiceID)
    );

    /// <summary>Checks of services by peer and service name.</summary>
    public static readonly TableIndex<HealthCheck> ChecksByServiceName = new(
        StoreTree.ChecksByServiceName,
        isUnique: false,
        static (check, ref keys) => keys.Add(check.PeerName, check.ServiceName)
    );

    /// <summary>Checks by peer and status.</summary>
    public static readonly TableIndex<HealthCheck> ChecksByStatus = new(
        StoreTree.ChecksByStatus,
        isUnique: false,
        static (check, ref keys) => keys.Add(check.PeerName, check.Status)
    );

    /// <summary>This cluster's checks of the type <c>session</c>, by node and session name.</summary>
    public static readonly TableIndex<HealthCheck> ChecksBySessionName = new(
        StoreTree.ChecksBySessionName,
        isUnique: false,
        static (check, ref keys) =>
        {
            if (FindSessionName(check) is { } name)
            {
                keys.Add(check.Node, name);
            }
        }
    );

    /// <summary>Checks by peer, node and check ID.</summary>
    public static readonly Table<HealthCheck> Checks = new(
        StoreTree.Checks,
        static check => Keys.Create(check.PeerName, check.Node, check.CheckID),
        ChecksByService,
        ChecksByServiceName,
        ChecksByStatus,
        ChecksBySessionName
    );

    /// <summary>Keys of the KV store by the session that holds them.</summary>
    public static readonly TableIndex<DirEntry> KvBySession = new(
        StoreTree.KvBySession,
        isUnique: false,
        static (entry, ref keys) =>
        {
            if (entry.Session.Length > 0)
            {
                keys.Add(entry.Session);
            }
        }
    );

    /// <summary>The KV entries that have a TTL, by their deadline.</summary>
    public static readonly TableIndex<DirEntry> KvByExpiry = new(
        StoreTree.KvByExpiry,
        isUnique: false,
        static (entry, ref keys) =>
        {
            if (entry.ExpiresAt is { } deadline)
            {
                keys.Add(Keys.Create((ulong)deadline.ToDateTimeOffset().UtcTicks));
            }
        }
    );

    /// <summary>The KV store by key.</summary>
    public static readonly Table<DirEntry> Kv = new(
        StoreTree.Kv,
        static entry => GetBytes(entry.Key),
        KvBySession,
        KvByExpiry
    );

    /// <summary>Tombstones by the index they were written at.</summary>
    public static readonly TableIndex<Tombstone> TombstonesByIndex = new(
        StoreTree.TombstonesByIndex,
        isUnique: false,
        static (tombstone, ref keys) => keys.Add(Keys.Create(tombstone.Index))
    );

    /// <summary>The tombstones of deleted keys and prefixes, by key.</summary>
    public static readonly Table<Tombstone> Tombstones = new(
        StoreTree.Tombstones,
        static tombstone => GetBytes(tombstone.Key),
        TombstonesByIndex
    );

    public static readonly TableIndex<Session> SessionsByNode = new(
        StoreTree.SessionsByNode,
        isUnique: false,
        static (session, ref keys) => keys.Add(session.Node)
    );

    /// <summary>Sessions by the node and ID of each check that can invalidate them.</summary>
    public static readonly TableIndex<Session> SessionsByCheck = new(
        StoreTree.SessionsByCheck,
        isUnique: false,
        static (session, ref keys) =>
        {
            foreach (var check in SessionChecks.List(session))
            {
                keys.Add(session.Node, check);
            }
        }
    );

    public static readonly Table<Session> Sessions = new(
        StoreTree.Sessions,
        static session => Keys.Create(session.ID),
        SessionsByNode,
        SessionsByCheck
    );

    /// <summary>Network coordinates by node and segment.</summary>
    public static readonly Table<Coordinate> Coordinates = new(
        StoreTree.Coordinates,
        static coordinate => Keys.Create(coordinate.Node, coordinate.Segment)
    );

    /// <summary>System metadata by key.</summary>
    public static readonly Table<SystemMetadataEntry> Metadata = new(
        StoreTree.Metadata,
        static entry => Keys.Create(entry.Key)
    );

    /// <summary>The one configuration of autopilot.</summary>
    public static readonly Table<AutopilotConfig> Autopilot = new(StoreTree.Autopilot, static _ => []);

    /// <summary>The index of the last change to each table, and to single nodes and services, by name.</summary>
    public static readonly Table<IndexEntry> Indexes = new(StoreTree.Indexes, static entry => Keys.Create(entry.Key));

    /// <summary>The chunks of incomplete commands, by operation and sequence number.</summary>
    public static readonly Table<CommandChunk> Chunks = new(
        StoreTree.Chunks,
        static chunk => [.. Keys.Create(chunk.OpNum), .. Keys.Create(chunk.SequenceNum)]
    );

    /// <summary>
    /// Builds the key of an address. IP addresses are normalized, and host names are case-insensitive.
    /// </summary>
    public static byte[] AddressKey(string address, string peer) =>
        Keys.Create(peer, IPText.TryParse(address, out var parsed) ? parsed.ToString() : address);

    /// <summary>The array of a key, without copying it if the key has one of its own.</summary>
    public static byte[] GetBytes(ByteString key) =>
        MemoryMarshal.TryGetArray(key.Memory, out var array) && array.Array is { } own && own.Length == key.Length
            ? own
            : key.Span.ToArray();

    /// <summary>The possibly empty name of the sessions that set the check's status. Null for other checks.</summary>
    public static string? FindSessionName(HealthCheck check) =>
        check is { Type: "session", PeerName: "" } ? check.Definition.SessionName : null;
}
