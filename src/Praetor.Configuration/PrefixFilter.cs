namespace Praetor.Configuration;

/// <summary>
/// Selects the metrics to report. The longest matching prefix decides. If none matches, the default applies.
/// </summary>
public sealed class PrefixFilter
{
    private readonly List<(string Prefix, bool IsAllowed)> _rules = [];
    private readonly bool _allowsOthers;

    /// <param name="rules">
    /// Name prefixes that start with + or -. Other rules are ignored, with a warning at startup.
    /// </param>
    /// <param name="allowsOthers">Whether names that match none are reported.</param>
    /// <param name="withheld">Prefixes that are blocked unless a rule explicitly allows them.</param>
    public PrefixFilter(IReadOnlyList<string> rules, bool allowsOthers, IReadOnlyList<string> withheld)
    {
        _allowsOthers = allowsOthers;
        _rules.AddRange(withheld.Select(static prefix => (prefix, false)));
        _rules.AddRange(rules.Where(IsRule).Select(static rule => (rule[1..], rule[0] == '+')));
    }

    /// <summary>Whether the text has the form of a rule.</summary>
    public static bool IsRule(string text) => text.Length > 0 && text[0] is '+' or '-';

    public bool Allows(string name)
    {
        var (longest, isAllowed) = (-1, _allowsOthers);
        foreach (var (prefix, allows) in _rules)
        {
            // The later of two equal prefixes wins, so an operator's rule overrides a withheld prefix.
            if (prefix.Length >= longest && name.StartsWith(prefix, StringComparison.Ordinal))
            {
                (longest, isAllowed) = (prefix.Length, allows);
            }
        }

        return isAllowed;
    }
}
