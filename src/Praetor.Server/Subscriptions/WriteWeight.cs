using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Subscriptions;
using Praetor.State;

namespace Praetor.Server.Subscriptions;

/// <summary>Estimates the bytes that feeds or the history keep for one log entry, besides the state store.</summary>
/// <remarks>
/// It runs in the loop that applies the log. Instances share their node and its list of checks, so each of these is
/// looked at once.
/// </remarks>
internal static class WriteWeight
{
    /// <summary>The memory for a feed entry with its task, its lists and one change.</summary>
    public const int ChangeBytes = 512;

    // The references to a KV entry in the history and in a cached event.
    private const long KvWriteBytes = 32;

    /// <param name="writes">The log entry's writes that at least one feed follows.</param>
    public static long Estimate(IReadOnlyList<RecordWrite<CheckServiceNode>> writes)
    {
        var before = ToReferenceSet(writes.SelectMany(static write => ListParts(write.Before)));
        var after = ToReferenceSet(writes.SelectMany(static write => ListParts(write.After)));
        var old = before.Where(part => !after.Contains(part)).SelectMany(ListRecords).ToList();
        var present = ToReferenceSet(after.Where(part => !before.Contains(part)).SelectMany(ListRecords));

        // A new list of checks shares most records with the old list. Only the references to shared records count.
        var replaced = old.Where(present.Add).Sum(record => EstimateBytes(record, present));
        return ((long)ChangeBytes * writes.Count) + (sizeof(long) * (long)old.Count) + replaced;
    }

    /// <summary>
    /// An instance that leaves a feed counts with all its records, even if the state still has them, because they might
    /// be replaced without any feed noticing.
    /// </summary>
    public static long EstimateGone(IEnumerable<List<InstanceChange>> ofFeeds)
    {
        List<RecordWrite<CheckServiceNode>>? gone = null;
        foreach (var changes in ofFeeds)
        {
            foreach (var (instance, isGone) in changes)
            {
                if (isGone)
                {
                    (gone ??= []).Add(new(instance, After: null));
                }
            }
        }

        return gone is null ? 0 : Estimate(gone);
    }

    /// <summary>A new KV entry does not count, because the state has it until a later write replaces it.</summary>
    public static long Measure(IReadOnlyList<RecordWrite<DirEntry>> writes) =>
        ChangeBytes + writes.Sum(static write => KvWriteBytes + (write.Before?.HeapBytes() ?? 0));

    private static HashSet<object> ToReferenceSet(IEnumerable<object> items) =>
        new(items, ReferenceEqualityComparer.Instance);

    private static IEnumerable<object> ListParts(CheckServiceNode? instance) =>
        (
            instance?.Checks is JoinedChecks joined
                ? [instance.Node, instance.Service, joined.OfNode, joined.Own]
                : new object?[] { instance?.Node, instance?.Service, instance?.Checks }
        ).OfType<object>();

    private static IEnumerable<object> ListRecords(object part) => part as IEnumerable<object> ?? [part];

    private static long EstimateBytes(object record, HashSet<object> counted) =>
        record switch
        {
            Node node => node.HeapBytes(),
            NodeService service => service.HeapBytes(),
            // The checks of an instance share the list of its tags.
            HealthCheck { ServiceTags: { Count: > 0 } tags } check when !counted.Add(tags) => (
                check with
                {
                    ServiceTags = null,
                }
            ).HeapBytes(),
            _ => ((HealthCheck)record).HeapBytes(),
        };
}
