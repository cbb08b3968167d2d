using System.Collections.Immutable;

namespace Praetor.Agent.Local;

/// <summary>An immutable index from a key to the IDs of the services or checks that have that key.</summary>
internal sealed class IdIndex
{
    public static readonly IdIndex Empty = new(
        ImmutableSortedSet.Create<(string, string)>(
            Comparer<(string Key, string Id)>.Create(
                static (left, right) =>
                    string.CompareOrdinal(left.Key, right.Key) is not 0 and var order
                        ? order
                        : string.CompareOrdinal(left.Id, right.Id)
            )
        )
    );

    private readonly ImmutableSortedSet<(string Key, string Id)> _pairs;

    private IdIndex(ImmutableSortedSet<(string Key, string Id)> pairs) => _pairs = pairs;

    /// <summary>The IDs with the key, in ordinal order.</summary>
    public IEnumerable<string> Find(string key)
    {
        var first = _pairs.IndexOf((key, ""));
        for (var at = first < 0 ? ~first : first; at < _pairs.Count && _pairs[at] is var pair && pair.Key == key; at++)
        {
            yield return pair.Id;
        }
    }

    /// <summary>Returns the index after an ID's key has changed. A null key means that the ID is not in the index.</summary>
    public IdIndex Move(string id, string? from, string? to)
    {
        if (from == to)
        {
            return this;
        }

        var pairs = from is null ? _pairs : _pairs.Remove((from, id));
        return new(to is null ? pairs : pairs.Add((to, id)));
    }
}
