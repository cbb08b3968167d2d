using Praetor.Foundation.Wire;
using Praetor.Model.Kv;
using Praetor.Model.Operations;

namespace Praetor.Cli.Snapshots;

/// <summary>How many records of a kind there are, and how many bytes they take.</summary>
internal sealed record RecordCount(string Name, long Sum, int Count);

/// <summary>Counts the records of a state that is written into it, and keeps none.</summary>
/// <param name="keyDepth">
/// Into how many parts, separated by slashes, keys are cut to be counted together; 0: keys are not counted.
/// </param>
/// <param name="keyPrefix">Only keys that begin so are counted.</param>
internal sealed class ArchiveStatistics(int keyDepth, string keyPrefix) : RecordStream
{
    private readonly SortedDictionary<string, RecordCount> _types = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, RecordCount> _keys = new(StringComparer.Ordinal);
    private int _headerBytes;

    /// <summary>By type, the largest sum first.</summary>
    public IReadOnlyList<RecordCount> Types => Ordered(_types);

    /// <summary>By the beginning of keys, the largest sum first.</summary>
    public IReadOnlyList<RecordCount> Keys => Ordered(_keys);

    private protected override void OnHeader(int length) => _headerBytes = length;

    private protected override void OnRecord(MessageType type, ReadOnlySpan<byte> record)
    {
        // Consul counts the header of the state to its first record.
        var size = 1 + record.Length + _headerBytes;
        _headerBytes = 0;
        Add(_types, MessageTypes.NameOf(type), size);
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
