using Praetor.Foundation.Text;

namespace Praetor.Model.Catalog;

/// <summary>
/// The tags that an instance must have and must not have, ignoring case. It is built once per request. A client
/// controls the number of tags in both the request and the instance, so matching must not take time proportional to
/// their product.
/// </summary>
public sealed class TagCondition
{
    // Up to this many tags, a linear search is faster than hashing.
    private const int SearchedMax = 4;

    private readonly IReadOnlyList<string> _required;
    private readonly IReadOnlyList<string> _excluded;
    private readonly (HashSet<string> Required, HashSet<string> Excluded)? _sets;

    public TagCondition(IReadOnlyList<string> required, IReadOnlyList<string>? excluded = null)
    {
        (_required, _excluded) = (required, excluded ?? []);
        if (_required.Count + _excluded.Count > SearchedMax)
        {
            _sets = (new(_required, NameCase.Comparer), new(_excluded, NameCase.Comparer));
        }
    }

    /// <summary>The condition that every instance meets.</summary>
    public static TagCondition None { get; } = new([]);

    /// <summary>Whether the tags of an instance meet the condition.</summary>
    public bool IsMetBy(IReadOnlyList<string>? tags)
    {
        tags ??= [];
        if (_sets is not var (required, excluded))
        {
            return CountIn(tags, _required) == _required.Count && CountIn(tags, _excluded) == 0;
        }

        return !tags.Any(excluded.Contains)
            && tags.Where(required.Contains).Distinct(NameCase.Comparer).Count() == required.Count;
    }

    private static int CountIn(IReadOnlyList<string> tags, IReadOnlyList<string> searched)
    {
        var count = 0;
        for (var at = 0; at < searched.Count; at++)
        {
            count += tags.Contains(searched[at], NameCase.Comparer) ? 1 : 0;
        }

        return count;
    }
}
