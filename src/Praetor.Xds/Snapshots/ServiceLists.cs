using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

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

        var (taken, omitted) = Choose(all.Select(nameOf), countMax, static _ => 1);
        if (omitted is not null)
        {
            snapshot.Note(
                $"{list.Subject}: {GoQuote.Quote(omitted)} and others are left out, because the agent has memory for {countMax}"
            );
        }

        return [.. all.Where(it => taken.Contains(nameOf(it)))];
    }

    /// <summary>An answer that is a list of names, with those that fit so many bytes.</summary>
    public static FactState Cut(FactState answer, Fact list, long room)
    {
        var all = (IReadOnlyList<string>)answer.Value!; // It has a size.
        var (taken, omitted) = Choose(all, room, HeapSize.OfText);
        string[] kept = [.. all.Where(taken.Contains)];
        return answer with
        {
            Value = kept,
            OwnBytes = HeapSize.OfList(kept, HeapSize.OfText),
            Notes = omitted is null
                ? answer.Notes
                :
                [
                    FactState.Shorten(
                        $"{list.Subject}: {GoQuote.Quote(omitted)} and others are left out, because the list is too long for the agent's memory"
                    ),
                ],
        };
    }

    /// <summary>The names that fit, and the first that does not. A sidecar is reached under the name of its destination, so it comes last and is not missed.</summary>
    private static (HashSet<string> Taken, string? Omitted) Choose(
        IEnumerable<string> names,
        long room,
        Func<string, long> costOf
    )
    {
        var bySidecar = names
            .Distinct(StringComparer.Ordinal)
            .ToLookup(static it => it.EndsWith("-sidecar-proxy", StringComparison.Ordinal));
        var taken = new HashSet<string>(StringComparer.Ordinal);
        foreach (var group in bySidecar.OrderBy(static it => it.Key))
        {
            var order = FairOrder.Of(group.Select(static it => (it, 0L)));
            while (room > 0 && order.Turn(name => taken.Add(name) ? costOf(name) : null) is { } cost)
            {
                room -= cost;
            }
        }

        return (taken, bySidecar[false].FirstOrDefault(it => !taken.Contains(it)));
    }
}
