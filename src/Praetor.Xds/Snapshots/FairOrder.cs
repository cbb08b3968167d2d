using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// Orders the names of services for a proxy that may have no room for all. A token for a prefix can register any number of names, so those under a
/// crowded prefix come last: the room is divided equally wherever names branch, and the name with the largest share is first. Pure.
/// </summary>
internal static class FairOrder
{
    // A shorter list keeps the order that it has in Consul.
    private const int FewMax = 100;

    /// <summary>The services of a list that others can lengthen, as far as the agent has memory for them. A note names the first that is left out.</summary>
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
        if (all.Count <= FewMax)
        {
            return all;
        }

        var byName = all.ToLookup(nameOf, StringComparer.Ordinal);
        var names = Of(byName.Select(static it => it.Key));
        var countMax = int.CreateSaturating(snapshot.Site.ListBytesMax / bytesEach);
        if (names.ElementAtOrDefault(countMax) is { } first && !IsSidecar(first))
        {
            snapshot.Note(
                $"{list.Subject}: {GoQuote.Quote(first)} and others are left out, because the agent has memory for {countMax}"
            );
        }

        return [.. names.Take(countMax).SelectMany(name => byName[name])];
    }

    private static string[] Of(IEnumerable<string> names)
    {
        var sorted = names.Order(StringComparer.Ordinal).ToArray();
        var divisors = new double[sorted.Length];
        Divide(sorted, divisors, divisor: 1);

        // A stable sort, so that one more name does not change which of the equal ones are left out.
        return [.. Enumerable.Range(0, sorted.Length).OrderBy(at => divisors[at]).Select(at => sorted[at])];
    }

    /// <summary>Such a service is reached under the name of its destination, so it comes last.</summary>
    private static bool IsSidecar(string name) => name.EndsWith("-sidecar-proxy", StringComparison.Ordinal);

    // Recursive: at most as deep as a name is long.
    private static void Divide(ReadOnlySpan<string> names, Span<double> divisors, double divisor)
    {
        if (names.Length <= 1)
        {
            divisors.Fill(names is [var name] && IsSidecar(name) ? double.MaxValue : divisor);
            return;
        }

        var common = names[0].AsSpan().CommonPrefixLength(names[^1]);
        var ends = new List<int>();
        for (var at = 1; at <= names.Length; at++)
        {
            if (at == names.Length || names[at - 1].Length == common || names[at - 1][common] != names[at][common])
            {
                ends.Add(at);
            }
        }

        var start = 0;
        foreach (var end in ends)
        {
            Divide(names[start..end], divisors[start..end], divisor * ends.Count);
            start = end;
        }
    }
}
