using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Snapshots;

/// <summary>
/// Encodes records without the harmless differences between a server that has installed a snapshot of Consul and a
/// server that has applied the log.
/// </summary>
internal static class ComparableRecords
{
    // These indexes decide later writes. The others only tell a blocking query that its result may have changed.
    private static readonly string[] DecidingIndexes =
    [
        IndexTable.AclBootstrap,
        IndexTable.CARoots,
        IndexTable.CASerial,
    ];

    /// <summary>Each record is valid until the next is requested.</summary>
    public static IEnumerable<ReadOnlyMemory<byte>> Encode(SnapshotSection section, StoreView view) =>
        section.Type switch
        {
            MessageType.Index => DecidingIndexes.Select(key =>
                EncodeRecord(new IndexEntry { Key = key, Value = IndexTable.Max(view, key) })
            ),
            // Consul computes the hash of a gateway or a route again when it loads a snapshot.
            MessageType.ConfigEntry => StateView
                .ToList(Schema.ConfigEntries.Prefix(view, []))
                .Select(static it => EncodeRecord(new ConfigEntryRequest(it.WithSortedConditions().WithHash()))),
            // Consul's snapshots omit the locality of a node.
            _ when section is CatalogSection catalog => catalog.EncodeNodes(
                view,
                new ArrayBufferWriter<byte>(),
                static it => it with { Locality = null }
            ),
            _ => section.Encode(view, new ArrayBufferWriter<byte>()),
        };

    private static ReadOnlyMemory<byte> EncodeRecord<T>(T record)
        where T : IWireRecord<T> => WireRecords.Encode(record);
}
