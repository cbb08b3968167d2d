using System.Text;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library;

/// <summary>The functions of Go's strings package whose rules differ from .NET's: https://pkg.go.dev/strings.</summary>
internal static class GoStrings
{
    /// <summary>Returns one string for each code point, and one for each byte that is not valid UTF-8.</summary>
    public static IEnumerable<string> Characters(string text)
    {
        for (var at = 0; at < text.Length; at += WidthAt(text, at))
        {
            yield return text.Substring(at, WidthAt(text, at));
        }
    }

    /// <summary>
    /// Splits the text into at most <paramref name="count"/> parts. A negative count means no limit. An empty separator
    /// splits the text into characters.
    /// </summary>
    public static string[] Split(string text, string separator, long count = -1)
    {
        var most = count < 0 ? int.MaxValue : (int)Math.Min(count, int.MaxValue);
        if (separator.Length > 0 || most == 0)
        {
            return text.Split(separator, most);
        }

        string[] first = [.. Characters(text).Take(most - 1)];
        var rest = text[first.Sum(static it => it.Length)..];
        return rest.Length == 0 ? first : [.. first, rest];
    }

    public static string Join(string separator, IEnumerable<string> parts)
    {
        var joined = new StringBuilder();
        var between = "";
        foreach (var part in parts)
        {
            joined.AppendBounded(between).AppendBounded(part);
            between = separator;
        }

        return joined.ToString();
    }

    /// <summary>
    /// Replaces all occurrences. An empty <paramref name="old"/> matches at the start and after each character.
    /// </summary>
    public static string Replace(string text, string old, string replacement)
    {
        if (old.Length == 0)
        {
            return Join(replacement, Characters(text).Prepend("").Append(""));
        }

        GoValues.CheckLength(text.Length + ((long)text.AsSpan().Count(old) * (replacement.Length - old.Length)));
        return text.Replace(old, replacement, StringComparison.Ordinal);
    }

    public static string Repeat(string text, long count)
    {
        if (count < 0)
        {
            throw new TemplateException("strings: negative Repeat count");
        }

        var times = (int)Math.Min(count, int.MaxValue);
        GoValues.CheckLength((long)times * text.Length);
        return new StringBuilder().Insert(0, text, times).ToString();
    }

    /// <summary>Removes the characters of a set from both ends.</summary>
    public static string Trim(string text, string set)
    {
        HashSet<Rune> cut = [.. set.EnumerateRunes()];
        var rest = text.AsSpan();
        while (
            !rest.IsEmpty && Rune.DecodeFromUtf16(rest, out var first, out var width) is var _ && cut.Contains(first)
        )
        {
            rest = rest[width..];
        }

        while (
            !rest.IsEmpty && Rune.DecodeLastFromUtf16(rest, out var last, out var width) is var _ && cut.Contains(last)
        )
        {
            rest = rest[..^width];
        }

        return rest.ToString();
    }

    public static string TrimPrefix(string prefix, string text) =>
        text.StartsWith(prefix, StringComparison.Ordinal) ? text[prefix.Length..] : text;

    public static string TrimSuffix(string suffix, string text) =>
        text.EndsWith(suffix, StringComparison.Ordinal) ? text[..^suffix.Length] : text;

    /// <summary>Converts each code point in order. A byte that is not valid UTF-8 is treated as U+FFFD.</summary>
    public static string Map(string text, Func<Rune, Rune> convert)
    {
        var converted = new StringBuilder(text.Length);
        Span<char> units = stackalloc char[2];
        foreach (var rune in text.EnumerateRunes())
        {
            converted.Append(units[..convert(rune).EncodeToUtf16(units)]);
        }

        return converted.ToString();
    }

    /// <summary>Unicode's simple mapping, with the characters that .NET's invariant casing leaves out.</summary>
    public static Rune Upper(Rune rune) =>
        rune.Value switch
        {
            'ı' => new Rune('I'),
            'ſ' => new Rune('S'),
            '\u00b5' => new Rune('\u039c'),
            _ => Rune.ToUpperInvariant(rune),
        };

    public static Rune Lower(Rune rune) => rune.Value == 'İ' ? new Rune('i') : Rune.ToLowerInvariant(rune);

    /// <summary>
    /// Converts to title case. This equals upper case, except that some digraphs have their own title case and Georgian
    /// letters stay unchanged.
    /// </summary>
    public static Rune Title(Rune rune) =>
        rune.Value switch
        {
            >= 'Ǆ' and <= 'ǌ' => new Rune('ǅ' + ((rune.Value - 'Ǆ') / 3 * 3)),
            >= 'Ǳ' and <= 'ǳ' => new Rune('ǲ'),
            >= 0x10d0 and <= 0x10ff => rune,
            _ => Upper(rune),
        };

    /// <summary>Appends the text, or throws if the result would exceed <see cref="GoValues.LengthMax"/>.</summary>
    public static StringBuilder AppendBounded(this StringBuilder output, ReadOnlySpan<char> text)
    {
        GoValues.CheckLength((long)output.Length + text.Length);
        return output.Append(text);
    }

    private static int WidthAt(string text, int at) => char.IsSurrogatePair(text, at) ? 2 : 1;
}
