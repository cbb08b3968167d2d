using Praetor.Model.ConfigEntries;

namespace Praetor.Mesh.Chains;

/// <summary>Merges two sets of header changes that apply in sequence.</summary>
public static class HeaderMerge
{
    /// <summary>For a header that both add or both set, the later value wins. Null if neither change exists.</summary>
    public static HeaderChanges? Merge((HeaderChanges? Earlier, HeaderChanges? Later) changes) =>
        changes is ({ } earlier, { } later)
            ? new HeaderChanges
            {
                Add = Join([earlier.Add, later.Add]),
                Set = Join([earlier.Set, later.Set]),
                Remove =
                [
                    .. earlier.Remove ?? [],
                    .. (later.Remove ?? []).Except(earlier.Remove ?? [], StringComparer.Ordinal),
                ],
            }
            : changes.Earlier ?? changes.Later;

    /// <summary>
    /// Consul 1.16 writes the later change into a map of the earlier one, and panics if that map does not exist.
    /// </summary>
    public static bool StopsConsul((HeaderChanges? Earlier, HeaderChanges? Later) changes) =>
        changes is ({ Add: null }, { Add.Count: > 0 }) or ({ Set: null }, { Set.Count: > 0 });

    private static SortedDictionary<string, string> Join(IReadOnlyDictionary<string, string>?[] maps)
    {
        var joined = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in maps.SelectMany(static map => map?.AsEnumerable() ?? []))
        {
            joined[name] = value;
        }

        return joined;
    }
}
