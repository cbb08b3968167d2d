using System.Text;
using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Basics;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Sprig's functions for strings: https://masterminds.github.io/sprig/strings.html. Their widths and positions count
/// bytes.
/// </summary>
internal static class SprigStrings
{
    private const string Ellipsis = "...";

    public static void AddTo(FunctionSet sprig)
    {
        AddCutting(sprig);
        AddJoining(sprig);
        sprig
            .Add("hello", static () => "Hello!")
            .Add("upper", static (string text) => GoStrings.Map(text, GoStrings.Upper))
            .Add("lower", static (string text) => GoStrings.Map(text, GoStrings.Lower))
            .Add<string>("title", WordCase.Title)
            .Add<string>("untitle", WordCase.Untitle)
            .Add<string>("swapcase", WordCase.Swap)
            .Add<string>("camelcase", WordCase.Camel)
            .Add("snakecase", static (string text) => WordCase.Separated(text, '_'))
            .Add("kebabcase", static (string text) => WordCase.Separated(text, '-'))
            .Add("contains", static (string part, string text) => text.Contains(part, StringComparison.Ordinal))
            .Add("hasPrefix", static (string part, string text) => text.StartsWith(part, StringComparison.Ordinal))
            .Add("hasSuffix", static (string part, string text) => text.EndsWith(part, StringComparison.Ordinal))
            .Add("replace", static (string old, string with, string text) => GoStrings.Replace(text, old, with))
            .Add("plural", static (string one, string many, nint count) => count == 1 ? one : many);
    }

    private static void AddCutting(FunctionSet sprig) =>
        sprig
            .Add("abbrev", static (nint width, string text) => OnBytes(text, it => Abbreviate(it, 0, width)))
            .Add(
                "abbrevboth",
                static (nint offset, nint width, string text) => OnBytes(text, it => Abbreviate(it, offset, width))
            )
            .Add("trunc", static (nint count, string text) => OnBytes(text, it => Truncate(it, count)))
            .Add("substr", static (nint begin, nint end, string text) => OnBytes(text, it => Part(it, begin, end)))
            .Add("trim", static (string text) => text.Trim())
            .Add("trimAll", static (string set, string text) => GoStrings.Trim(text, set))
            .Alias("trimAll", "trimall")
            .Add<string, string>("trimPrefix", GoStrings.TrimPrefix)
            .Add<string, string>("trimSuffix", GoStrings.TrimSuffix)
            .Add("nospace", static (string text) => string.Concat(text.Where(static it => !char.IsWhiteSpace(it))))
            .Add(
                "initials",
                static (string text) =>
                    string.Concat(
                        text.Split((char[])[], StringSplitOptions.RemoveEmptyEntries)
                            .Select(static it => GoStrings.Characters(it).First())
                    )
            )
            .Add(
                "wrap",
                static (nint width, string text) =>
                    OnBytes(text, it => GoStrings.Join("\n", Lines(it, width, cutsWords: false)))
            )
            .Add(
                "wrapWith",
                static (nint width, string end, string text) =>
                    OnBytes(
                        text,
                        it =>
                            GoStrings.Join(
                                end.Length == 0 ? "\n" : ToByteCharacters(end),
                                Lines(it, width, cutsWords: true)
                            )
                    )
            )
            .Add(
                "splitList",
                static (string separator, string text) => GoValues.ToList(GoStrings.Split(text, separator))
            )
            .Add("split", static (string separator, string text) => Numbered(GoStrings.Split(text, separator)))
            .Add(
                "splitn",
                static (string separator, nint count, string text) => Numbered(GoStrings.Split(text, separator, count))
            );

    private static void AddJoining(FunctionSet sprig) =>
        sprig
            .Add("repeat", static (nint count, string text) => GoStrings.Repeat(text, count))
            .Add("quote", static (object?[] values) => Spaced(values, GoQuote.QuoteWhole))
            .Add("squote", static (object?[] values) => Spaced(values, static it => $"'{it}'"))
            .Add("cat", static (object?[] values) => Spaced(values, static it => it))
            .Add<nint, string>("indent", Indent)
            .Add("nindent", static (nint width, string text) => "\n" + Indent(width, text))
            .Add("join", static (string separator, object? list) => GoStrings.Join(separator, Casts.Texts(list)))
            .Add<object?>("toString", Casts.Text)
            .Add("toStrings", static (object? list) => GoValues.ToList(Casts.Texts(list)))
            .Add(
                "sortAlpha",
                static (object? list) =>
                    GoValues.ToList(
                        list is GoList ? Casts.Texts(list).Order<string>(GoValues.KeyOrder) : [Casts.Text(list)]
                    )
            );

    /// <summary>Returns a string with one character for each UTF-8 byte, so that indexes count bytes.</summary>
    private static string ToByteCharacters(string text) => Encoding.Latin1.GetString(GoString.ToBytes(text));

    private static string OnBytes(string text, Func<string, string> change) =>
        GoString.FromBytes(Encoding.Latin1.GetBytes(change(ToByteCharacters(text))));

    private static string Abbreviate(string text, long offset, long width)
    {
        if (width < (offset > 0 ? 7 : 4) || text.Length <= width)
        {
            return text;
        }

        var kept = (int)width - Ellipsis.Length;
        var begin = (int)Math.Clamp(offset, 0, text.Length - kept);
        return begin <= 4 ? text[..kept] + Ellipsis : Ellipsis + Abbreviate(text[begin..], 0, kept);
    }

    private static string Truncate(string text, long count) =>
        count < 0 ? text[(int)Math.Max(text.Length + count, 0)..] : text[..(int)Math.Min(count, text.Length)];

    private static string Part(string text, long begin, long end)
    {
        end = begin >= 0 && (end < 0 || end > text.Length) ? text.Length : end;
        return end < Math.Max(begin, 0) || end > text.Length
            ? throw new TemplateException(
                $"runtime error: slice bounds out of range [{(begin < 0 ? "" : begin)}:{end}]"
            )
            : text[(int)Math.Max(begin, 0)..(int)end];
    }

    private static IEnumerable<string> Lines(string text, long columns, bool cutsWords)
    {
        var width = (int)Math.Clamp(columns, 1, int.MaxValue);
        var at = 0;
        while (text.Length - at > width)
        {
            var end = text.LastIndexOf(' ', at + width, width + 1);
            if (text[at] == ' ')
            {
                at++;
            }
            else if (end < 0 && cutsWords)
            {
                yield return text[at..(at += width)];
            }
            else if (end >= 0 || (end = text.IndexOf(' ', at + width)) >= 0)
            {
                yield return text[at..end];
                at = end + 1;
            }
            else
            {
                break;
            }
        }

        yield return text[at..];
    }

    private static GoMap Numbered(string[] parts) =>
        new(TextFunctions.StringMap, parts.Select(static (part, at) => ((object)$"_{at}", (object?)part)));

    private static string Spaced(object?[] values, Func<string, string> change) =>
        GoStrings.Join(" ", values.OfType<object>().Select(Casts.Text).Select(change));

    private static string Indent(nint width, string text)
    {
        var spaces = GoStrings.Repeat(" ", width);
        return spaces + GoStrings.Replace(text, "\n", "\n" + spaces);
    }
}
