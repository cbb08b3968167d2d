using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>Bounds the number of services that a proxy takes from a list which other tokens can lengthen. <see cref="ProxyRoom"/> bounds their size.</summary>
internal static class ServiceLists
{
    /// <summary>As many services as the agent has memory for, chosen in <see cref="FairOrder"/>. A note names one that is left out.</summary>
    /// <param name="bytesEach">What the queries and resources of one usual service take.</param>
    public static IReadOnlyList<T> ReadFitting<T>(
        this Snapshot snapshot,
        Fact<IReadOnlyList<T>> list,
        Func<T, string> nameOf,
        int bytesEach = 64 * 1024
    )
        where T : class
    {
        var all = snapshot.Read(list) ?? [];
        var countMax = snapshot.Site.ListBytesMax / bytesEach;
        if (all.Count <= countMax)
        {
            return all;
        }

        // A sidecar is reached under the name of its destination, so it comes last.
        var bySidecar = all.Select(nameOf)
            .Distinct(StringComparer.Ordinal)
            .ToLookup(static it => it.EndsWith("-sidecar-proxy", StringComparison.Ordinal));
        var taken = new HashSet<string>(StringComparer.Ordinal);
        Take(bySidecar[false], taken, countMax);
        Take(bySidecar[true], taken, countMax);
        if (bySidecar[false].FirstOrDefault(it => !taken.Contains(it)) is { } first)
        {
            snapshot.Note(
                $"{list.Subject}: {GoQuote.Quote(first)} and others are left out, because the agent has memory for {countMax}"
            );
        }

        return [.. all.Where(it => taken.Contains(nameOf(it)))];
    }

    private static void Take(IEnumerable<string> names, HashSet<string> taken, long countMax)
    {
        var order = FairOrder.Of(names.Select(static it => (it, 0L)));
        var hasMore = true;
        while (hasMore && taken.Count < countMax)
        {
            hasMore = order.Turn(name => taken.Add(name) ? 1 : null) is not null;
        }
    }
}
