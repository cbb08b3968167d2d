using System.Buffers;
using System.Security.Cryptography;
using Praetor.Model.Operations;
using Praetor.State.Snapshots;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>
    /// The whole state as the content of Consul's <c>state.bin</c>, piece by piece: a header, then one record at a
    /// time. A piece is valid until the next one is requested; the caller may wait in between.
    /// </summary>
    /// <param name="lastIndex">The index of the last entry that was applied.</param>
    public IEnumerable<ReadOnlyMemory<byte>> EncodeRecords(ulong lastIndex) => SnapshotRecords.Encode(_view, lastIndex);

    /// <summary>
    /// A SHA-256 hash for each type of snapshot record, without harmless differences. It encodes every record, which
    /// takes about a second for a million keys on the caller's thread.
    /// </summary>
    public TableHashes HashTables()
    {
        var tables = new SortedList<string, string>(StringComparer.Ordinal);
        foreach (var section in SnapshotSections.All)
        {
            tables.Add(MessageTypes.GetName(section.Type), ComputeHash(ComparableRecords.Encode(section, _view)));
        }

        return new TableHashes
        {
            Hash = ComputeHash(tables.Values.Select(static it => new ReadOnlyMemory<byte>(Convert.FromHexString(it)))),
            Tables = tables,
            Method = TableHashes.CurrentMethod,
        };
    }

    /// <summary>A SHA-256 hash of the exact bytes of all records, for states that must not differ at all.</summary>
    public string Hash() => ComputeHash(SnapshotRecords.EncodeContent(_view, new ArrayBufferWriter<byte>()));

    private static string ComputeHash(IEnumerable<ReadOnlyMemory<byte>> records)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var record in records)
        {
            hash.AppendData(record.Span);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
