using System.Text;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// An entry of <c>retry_join</c> that names a provider: <c>provider=aws tag_key=consul tag_value="a b"</c>. In quotes,
/// a backslash makes the next character a part of the value.
/// </summary>
public sealed class JoinQuery
{
    private readonly SortedList<string, string> _values = new(StringComparer.Ordinal);

    public string Provider => Value("provider");

    /// <exception cref="AutoJoinException">The text is malformed or has a duplicate key.</exception>
    internal static JoinQuery Parse(string text)
    {
        var query = new JoinQuery();
        var at = 0;
        while (SkipSpace(text, ref at))
        {
            var equals = text.IndexOf('=', at);
            if (equals <= at || text.AsSpan(at, equals - at).ContainsAny(" \""))
            {
                throw new AutoJoinException($"discover: invalid format: no key=value at character {at + 1}");
            }

            var key = text[at..equals];
            at = equals + 1;
            if (!query._values.TryAdd(key, ReadValue(text, ref at)))
            {
                throw new AutoJoinException($"discover: duplicate key: {key}");
            }
        }

        return query;
    }

    /// <summary>A value; empty if it is not given.</summary>
    public string Value(string key) => _values.GetValueOrDefault(key, "");

    /// <summary>Returns a mandatory value.</summary>
    /// <exception cref="AutoJoinException">It is missing.</exception>
    public string Required(string key) =>
        Value(key) is { Length: > 0 } value
            ? value
            : throw new AutoJoinException($"discover-{Provider}: {key} is missing");

    /// <summary>Parses a boolean value. Returns the fallback if the key is not set.</summary>
    /// <exception cref="AutoJoinException">The value is not a boolean.</exception>
    public bool Flag(string key, bool fallback = false) =>
        Value(key) is not { Length: > 0 } value ? fallback
        : bool.TryParse(value, out var flag) ? flag
        : throw new AutoJoinException($"discover-{Provider}: {key} must be true or false, not {value}");

    private static bool SkipSpace(string text, ref int at)
    {
        while (at < text.Length && char.IsWhiteSpace(text[at]))
        {
            at++;
        }

        return at < text.Length;
    }

    private static string ReadValue(string text, ref int at)
    {
        if (at >= text.Length || text[at] != '"')
        {
            var start = at;
            while (at < text.Length && !char.IsWhiteSpace(text[at]))
            {
                at++;
            }

            return text[start..at];
        }

        var value = new StringBuilder();
        for (at++; at < text.Length && text[at] != '"'; at++)
        {
            at += text[at] == '\\' && at + 1 < text.Length ? 1 : 0;
            value.Append(text[at]);
        }

        if (at >= text.Length)
        {
            throw new AutoJoinException("discover: invalid format: a quote is not closed");
        }

        at++;
        return value.ToString();
    }
}
