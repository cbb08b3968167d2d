using System.Globalization;
using System.Text;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Library;

/// <summary>
/// Finding, replacing and splitting by regular expressions, as Go's regexp package: https://pkg.go.dev/regexp.
/// </summary>
internal static class Patterns
{
    private static readonly PatternCache Cache = new();

    /// <exception cref="TemplateException">The regular expression is invalid.</exception>
    public static GoPattern Read(string expression) => Cache.Read(expression);

    public static bool IsFound(GoPattern pattern, string text, CancellationToken cancellationToken) =>
        pattern.IsMatch(text, new(long.MaxValue, cancellationToken));

    public static IEnumerable<string> FindAll(GoPattern pattern, string text, CancellationToken cancellationToken) =>
        pattern.Matches(text, cancellationToken).Select(match => text[GetWholeMatch(match)]);

    /// <summary>
    /// Replaces all matches. In the replacement, <c>$name</c> and <c>${name}</c> refer to a group by number or name,
    /// and <c>$$</c> is a literal dollar sign.
    /// </summary>
    public static string Replace(
        GoPattern pattern,
        string text,
        string replacement,
        CancellationToken cancellationToken
    )
    {
        var output = new StringBuilder();
        var at = 0;
        foreach (var match in pattern.Matches(text, cancellationToken))
        {
            output.AppendBounded(text.AsSpan()[at..GetWholeMatch(match).Start]);
            Expand(output, replacement, name => text[FindGroup(pattern, match, name) ?? ..0]);
            at = GetWholeMatch(match).End.Value;
        }

        return output.Append(text.AsSpan(at)).ToString();
    }

    /// <summary>
    /// Returns the parts between the matches. A positive <paramref name="count"/> limits the number of parts.
    /// </summary>
    public static List<string> Split(GoPattern pattern, string text, long count, CancellationToken cancellationToken)
    {
        List<string> parts = [];
        var (begin, end) = (0, 0);
        foreach (var match in pattern.Matches(text, cancellationToken).Select(GetWholeMatch))
        {
            if (count > 0 && parts.Count == count - 1)
            {
                break;
            }

            end = match.Start.Value;
            if (match.End.Value != 0)
            {
                parts.Add(text[begin..end]);
            }

            begin = match.End.Value;
        }

        return end == text.Length ? parts : [.. parts, text[begin..]];
    }

    private static Range GetWholeMatch(IReadOnlyList<Range?> match) => match[0].GetValueOrDefault();

    private static void Expand(StringBuilder output, ReadOnlySpan<char> rest, Func<string, string> group)
    {
        while (rest.IndexOf('$') is >= 0 and var sign)
        {
            output.AppendBounded(rest[..sign]);
            rest = rest[(sign + 1)..];
            var begin = rest is ['{', ..] ? 1 : 0;
            var end = begin;
            while (end < rest.Length && (char.IsLetterOrDigit(rest[end]) || rest[end] == '_'))
            {
                end++;
            }

            var isName = end > begin && (begin == 0 || rest[end..] is ['}', ..]);
            output.AppendBounded(isName ? group(rest[begin..end].ToString()) : "$");
            rest =
                isName ? rest[(end + begin)..]
                : rest is ['$', ..] ? rest[1..]
                : rest;
        }

        output.AppendBounded(rest);
    }

    private static Range? FindGroup(GoPattern pattern, IReadOnlyList<Range?> match, string name) =>
        name is not ['0', _, ..] && int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? match.ElementAtOrDefault(number)
            : match.Skip(1).Where((range, at) => range is not null && pattern.GroupNames[at] == name).FirstOrDefault();
}
