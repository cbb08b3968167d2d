using Praetor.Foundation.Text;

namespace Praetor.Model.Catalog;

/// <summary>
/// The tags that an instance must have and those that it must lack, ignoring case. Made once for a request: a caller
/// chooses both their number and the instance's tags, so the time for an instance must not be their product.
/// </summary>
public sealed class TagCondition
{
    // Up to so many, searching the instance's tags for each is faster than hashing them.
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
