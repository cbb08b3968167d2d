using Praetor.Foundation.Wire;
using Praetor.Model.Kv;
using Praetor.Model.Operations;

namespace Praetor.Cli.Snapshots;

/// <summary>How many records of a kind there are, and how many bytes they take.</summary>
internal sealed record RecordCount(string Name, long Sum, int Count);

/// <summary>
/// A stream that counts the records of the snapshot state that is written to it, without storing them.
/// </summary>
/// <param name="keyDepth">
/// The number of leading path segments by which keys are grouped. 0 disables the key statistics.
/// </param>
/// <param name="keyPrefix">Only keys with this prefix are counted.</param>
internal sealed class ArchiveStatistics(int keyDepth, string keyPrefix) : RecordStream
{
    private readonly SortedDictionary<string, RecordCount> _types = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, RecordCount> _keys = new(StringComparer.Ordinal);
    private int _headerBytes;

    /// <summary>By type, the largest sum first.</summary>
    public IReadOnlyList<RecordCount> Types => Ordered(_types);

    /// <summary>By key prefix, the largest sum first.</summary>
    public IReadOnlyList<RecordCount> Keys => Ordered(_keys);

    private protected override void OnHeader(int length) => _headerBytes = length;

    private protected override void OnRecord(MessageType type, ReadOnlySpan<byte> record)
    {
        // Consul adds the size of the state's header to the first record.
        var size = 1 + record.Length + _headerBytes;
        _headerBytes = 0;
        Add(_types, MessageTypes.GetName(type), size);
        if (type != MessageType.Kvs || keyDepth == 0)
        {
            return;
        }

        var key = WireRecords.Decode<DirEntry>(record).Key.ToString();
        if (key.StartsWith(keyPrefix, StringComparison.Ordinal))
        {
            Add(_keys, string.Join('/', key.Split('/').Take(keyDepth)), size);
        }
    }

    private static void Add(SortedDictionary<string, RecordCount> counts, string name, long size)
    {
        var before = counts.GetValueOrDefault(name) ?? new RecordCount(name, 0, 0);
        counts[name] = before with { Sum = before.Sum + size, Count = before.Count + 1 };
    }

    private static List<RecordCount> Ordered(SortedDictionary<string, RecordCount> counts) =>
        [.. counts.Values.OrderByDescending(count => count.Sum)];
}
