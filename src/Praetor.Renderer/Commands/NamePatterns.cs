namespace Praetor.Renderer.Commands;

/// <summary>
/// Matches the patterns of allowlists and denylists, which have the syntax of Go's <c>filepath.Match</c>: <c>*</c>,
/// <c>?</c>, classes such as <c>[A-F_]</c> and <c>[^0-9]</c>, and a backslash as the escape character.
/// </summary>
internal static class NamePatterns
{
    public static bool MatchAny(IEnumerable<string> patterns, string name) => patterns.Any(it => Match(it, name));

    private static bool Match(ReadOnlySpan<char> pattern, ReadOnlySpan<char> name) =>
        pattern switch
        {
            [] => name.IsEmpty,
            ['*', .. var rest] => Match(rest, name) || (!name.IsEmpty && Match(pattern, name[1..])),
            _ when name.IsEmpty => false,
            ['?', .. var rest] => Match(rest, name[1..]),
            ['[', '^', .. var rest] => MatchClass(rest, name, isNegated: true),
            ['[', .. var rest] => MatchClass(rest, name, isNegated: false),
            _ => TakeCharacter(ref pattern) == name[0] && Match(pattern, name[1..]),
        };

    /// <summary>The pattern begins inside the brackets. As in Go, an unclosed class matches nothing.</summary>
    private static bool MatchClass(ReadOnlySpan<char> pattern, ReadOnlySpan<char> name, bool isNegated)
    {
        var isMember = false;
        while (pattern is [not ']', ..])
        {
            var first = TakeCharacter(ref pattern);
            var last = first;
            if (pattern is ['-', not ']', ..])
            {
                pattern = pattern[1..];
                last = TakeCharacter(ref pattern);
            }

            isMember |= first <= name[0] && name[0] <= last;
        }

        return !pattern.IsEmpty && isMember != isNegated && Match(pattern[1..], name[1..]);
    }

    private static char TakeCharacter(ref ReadOnlySpan<char> pattern)
    {
        var at = pattern is ['\\', _, ..] ? 1 : 0;
        var character = pattern[at];
        pattern = pattern[(at + 1)..];
        return character;
    }
}
