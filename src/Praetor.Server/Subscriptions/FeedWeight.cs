using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.State;

namespace Praetor.Server.Subscriptions;

/// <summary>An upper estimate, in bytes, of the memory that feeds hold for one log entry beside what the state holds.</summary>
internal static class FeedWeight
{
    // An entry with its task and its lists, and a change.
    private const int ChangeBytes = 512;

    // A tag of one letter has 2 bytes on the wire and 32 in memory.
    private const int BytesPerEncodedByte = 16;

    /// <param name="writes">Those of the log entry that some feed follows.</param>
    public static long Of(IReadOnlyList<RecordWrite<CheckServiceNode>> writes)
    {
        // Instances share their node and its checks. A record counts once, and only if the state does not have it any more.
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        var weight = 0L;
        foreach (var (before, after) in writes)
        {
            seen.UnionWith(RecordsOf(after));

            // Each change has a list of its instance's checks of its own, however small the write was.
            weight += ChangeBytes + (sizeof(long) * (long)((after ?? before)?.Checks?.Count ?? 0));
        }

        var replaced = writes.SelectMany(static write => RecordsOf(write.Before)).Where(seen.Add);
        return weight + (BytesPerEncodedByte * replaced.Sum(LengthOf));
    }

    private static IEnumerable<object> RecordsOf(CheckServiceNode? instance) =>
        new object?[] { instance?.Node, instance?.Service }
            .Concat(instance?.Checks ?? [])
            .OfType<object>();

    private static long LengthOf(object record) =>
        record switch
        {
            Node node => WireRecords.LengthOf(node),
            NodeService service => WireRecords.LengthOf(service),
            _ => WireRecords.LengthOf((HealthCheck)record),
        };
}
