using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;

namespace Praetor.Acl.Rules;

/// <summary>
/// The rules of a token for one resource, merged from all its policies. A look-up is a binary search and allocates
/// nothing, unless it must convert the name to lower case.
/// </summary>
internal sealed class RuleTable
{
    // Both arrays are sorted by name, and have at most one rule per name.
    private readonly Rule[] _exact;
    private readonly Rule[] _prefixes;

    // For each prefix, the index of the longest other prefix that it starts with, or -1.
    private readonly int[] _parents;

    public RuleTable(IReadOnlyList<Rule> rules)
    {
        _exact = Merge(rules.Where(rule => !rule.IsPrefix));
        _prefixes = Merge(rules.Where(rule => rule.IsPrefix));
        _parents = new int[_prefixes.Length];
        for (var at = 0; at < _prefixes.Length; at++)
        {
            _parents[at] = LongestPrefixFrom(at - 1, _prefixes[at].Name.Span);
        }
    }

    public static RuleTable Empty { get; } = new([]);

    /// <summary>The same rules with their names in lower case. Threads that race build equal tables.</summary>
    private RuleTable LowerCase =>
        field ??= _exact.Concat(_prefixes).All(static it => IsLowerAscii(it.Name.Span))
            ? this
            : new([
                .. _exact.Concat(_prefixes).Select(static it => it with { Name = Lower(it.Name.Span), Original = it }),
            ]);

    /// <summary>
    /// The rule that decides about a name: the exact one, otherwise the longest prefix. Null if none matches.
    /// </summary>
    public Rule? Find(ReadOnlySpan<byte> name)
    {
        var at = LastNotAfter(_exact, name);
        return at >= 0 && _exact[at].Matches(name) ? _exact[at] : FindPrefix(name);
    }

    /// <summary>Like <see cref="Find"/>, but compares the name and the rules as <see cref="NameCase"/> does.</summary>
    public Rule? FindIgnoringCase(ReadOnlySpan<byte> name)
    {
        var found = LowerCase.Find(IsLowerAscii(name) ? name : Lower(name).Span);
        return found?.Original ?? found;
    }

    /// <summary>The rule with the longest prefix that the name begins with.</summary>
    public Rule? FindPrefix(ReadOnlySpan<byte> name) =>
        LongestPrefixFrom(LastNotAfter(_prefixes, name), name) is >= 0 and var at ? _prefixes[at] : null;

    /// <summary>
    /// Finds the first rule whose name starts with the prefix, and whose decision for the access equals <c>allows</c>.
    /// </summary>
    public Rule? FindBelow(ReadOnlySpan<byte> prefix, AclAccess access, bool allows) =>
        FindBelow(_exact, prefix, access, allows) ?? FindBelow(_prefixes, prefix, access, allows);

    private static Rule? FindBelow(Rule[] sorted, ReadOnlySpan<byte> prefix, AclAccess access, bool allows)
    {
        var at = LastNotAfter(sorted, prefix);
        if (at < 0 || !sorted[at].Name.StartsWith(prefix))
        {
            at++;
        }

        for (; at < sorted.Length && sorted[at].Name.StartsWith(prefix); at++)
        {
            if (sorted[at].Allows(access) == allows)
            {
                return sorted[at];
            }
        }

        return null;
    }

    // Every string that sorts between a name and one of its prefixes also has that prefix. Each matching rule is
    // therefore the last rule that does not sort after the name, or one of that rule's ancestors.
    private int LongestPrefixFrom(int at, ReadOnlySpan<byte> name)
    {
        while (at >= 0 && !_prefixes[at].Matches(name))
        {
            at = _parents[at];
        }

        return at;
    }

    private static int LastNotAfter(Rule[] sorted, ReadOnlySpan<byte> name)
    {
        var (low, high) = (0, sorted.Length);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = sorted[middle].Name.Span.SequenceCompareTo(name) <= 0 ? (middle + 1, high) : (low, middle);
        }

        return low - 1;
    }

    private static bool IsLowerAscii(ReadOnlySpan<byte> name) =>
        Ascii.IsValid(name) && !name.ContainsAnyInRange((byte)'A', (byte)'Z');

    private static ByteString Lower(ReadOnlySpan<byte> name) => NameCase.Lower(Encoding.UTF8.GetString(name));

    private static Rule[] Merge(IEnumerable<Rule> rules)
    {
        var sorted = rules.ToList();
        sorted.Sort(static (left, right) => left.Name.CompareTo(right.Name));
        var merged = new List<Rule>();
        foreach (var rule in sorted)
        {
            if (merged.Count == 0 || merged[^1].Name != rule.Name)
            {
                merged.Add(rule);
            }
            else if (rule.Overrides(merged[^1]))
            {
                merged[^1] = rule;
            }
        }

        return [.. merged];
    }
}
