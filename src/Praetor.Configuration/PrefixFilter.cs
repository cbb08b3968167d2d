namespace Praetor.Configuration;

/// <summary>Which metrics are reported: the longest prefix that matches a name decides, else the default.</summary>
public sealed class PrefixFilter
{
    private readonly List<(string Prefix, bool IsAllowed)> _rules = [];
    private readonly bool _allowsOthers;

    /// <param name="rules">
    /// Prefixes of whole names, each after a + or a -. Others are ignored, with a warning when the agent starts.
    /// </param>
    /// <param name="allowsOthers">Whether names that match none are reported.</param>
    /// <param name="withheld">Prefixes that must be allowed by a rule of their own.</param>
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
            // Of two equal prefixes the later counts: a rule of the operator's stands after what is withheld.
            if (prefix.Length >= longest && name.StartsWith(prefix, StringComparison.Ordinal))
            {
                (longest, isAllowed) = (prefix.Length, allows);
            }
        }

        return isAllowed;
    }
}
