using System.Collections.Immutable;
using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Coordinates;
using Praetor.Model.Encoded;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.State.Tables;

namespace Praetor.State.Snapshots;

/// <summary>All types of records that a snapshot has, in the order in which Consul writes them.</summary>
internal static class SnapshotSections
{
    public static readonly ImmutableArray<SnapshotSection> All =
    [
        Typed(MessageType.ServiceVirtualIP, Schema.VirtualIPs),
        Typed(MessageType.FreeVirtualIP, Schema.FreeVirtualIPs),
        new CatalogSection(),
        new TableSection<Coordinate>(
            MessageType.CoordinateBatchUpdate,
            Schema.Coordinates,
            static (coordinate, output) =>
            {
                // A list, as in the log. Consul writes one for each coordinate.
                new MsgPackWriter(output).WriteArrayHeader(1);
                WireRecords.Encode(coordinate, output);
            },
            ReadCoordinate
        ),
        Typed(MessageType.Session, Schema.Sessions),
        Typed(MessageType.AclTokenSet, Schema.AclTokens),
        Typed(MessageType.AclPolicySet, Schema.AclPolicies),
        Typed(MessageType.AclRoleSet, Schema.AclRoles),
        Typed(MessageType.AclBindingRuleSet, Schema.AclBindingRules),
        Typed(MessageType.AclAuthMethodSet, Schema.AclAuthMethods),
        Typed(MessageType.Kvs, Schema.Kv),
        new TableSection<Tombstone>(
            MessageType.Tombstone,
            Schema.Tombstones,
            static (tombstone, output) =>
                WireRecords.Encode(new DirEntry { Key = tombstone.Key, ModifyIndex = tombstone.Index }, output),
            static value =>
            {
                var entry = WireRecords.Decode<DirEntry>(value);
                return new Tombstone(entry.Key, entry.ModifyIndex);
            }
        ),
        Typed(MessageType.PreparedQuery, Schema.PreparedQueries),
        Typed(MessageType.Autopilot, Schema.Autopilot),
        Typed(MessageType.Intention, Schema.Intentions),
        Typed(MessageType.ConnectCA, Schema.CARoots),
        Typed(MessageType.ConnectCAProviderState, Schema.CAProviderStates),
        Typed(MessageType.ConnectCAConfig, Schema.CAConfiguration),
        new TableSection<ConfigEntry>(
            MessageType.ConfigEntry,
            Schema.ConfigEntries,
            static (entry, output) => WireRecords.Encode(new ConfigEntryRequest(entry), output),
            static value => ProxyProtocol.Filled(WireRecords.Decode<ConfigEntryRequest>(value).Entry)
        ),
        new TableSection<StoredRecord<FederationState>>(
            MessageType.FederationState,
            Schema.FederationStates,
            static (state, output) =>
                WireRecords.Encode(new FederationStateRequest { Op = "upsert", State = state }, output),
            static value =>
                WireRecords.Decode<FederationStateRequest>(value).State ?? StoredRecord<FederationState>.Empty
        ),
        Typed(MessageType.SystemMetadata, Schema.Metadata),
        Typed(MessageType.Index, Schema.Indexes),
        Protobuf(
            MessageType.PeeringWrite,
            Schema.Peerings,
            static peering => peering.Meta.SortBy(static pair => pair.Key)
        ),
        Protobuf(MessageType.PeeringTrustBundleWrite, Schema.PeeringTrustBundles),
        Protobuf(MessageType.PeeringSecretsWrite, Schema.PeeringSecrets),
        new ResourceSection(),
        new ChunkingSection(),
    ];

    /// <summary>The section of a type; null if snapshots have no such records.</summary>
    public static SnapshotSection? Find(byte type)
    {
        foreach (var section in All)
        {
            if ((byte)section.Type == type)
            {
                return section;
            }
        }

        return null;
    }

    private static TableSection<T> Typed<T>(MessageType type, Table<T> table)
        where T : class, IWireRecord<T> => new(type, table, WireRecords.Encode, WireRecords.Decode<T>);

    /// <summary>A snapshot stores protobuf messages as raw msgpack strings.</summary>
    /// <param name="type">The type.</param>
    /// <param name="table">The table.</param>
    /// <param name="sortMaps">Sorts the maps of a message that was read; null if it has none.</param>
    private static TableSection<StoredMessage<T>> Protobuf<T>(
        MessageType type,
        Table<StoredMessage<T>> table,
        Action<T>? sortMaps = null
    )
        where T : IMessage<T>, new() =>
        new(
            type,
            table,
            static (record, output) => new MsgPackWriter(output).WriteRaw(record.Encode()),
            value =>
            {
                var message = ProtobufMessages.Decode<T>(new MsgPackReader(value).ReadRaw());
                sortMaps?.Invoke(message);
                return new StoredMessage<T>(message);
            }
        );

    private static Coordinate ReadCoordinate(ReadOnlySpan<byte> value)
    {
        var reader = new MsgPackReader(value);
        var count = reader.EnterArray();
        return count == 1
            ? Coordinate.ReadMsgPack(ref reader)
            : throw new WireFormatException(0, $"a snapshot record with {count} coordinates instead of one");
    }
}
