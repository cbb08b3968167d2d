using System.Globalization;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Basics;

/// <summary>The functions of consul-template that cut, join and change strings.</summary>
internal static class TextFunctions
{
    public static readonly GoType StringMap = GoType.CreateMap(GoType.String, GoType.String);

    public static void AddTo(FunctionSet functions) =>
        functions
            .Add("split", static (string separator, string text) => GoValues.ToList(Split(separator, text)))
            .Add("join", static (string separator, IReadOnlyList<string> parts) => GoStrings.Join(separator, parts))
            .Add<string, string, string>("splitToMap", SplitToMap)
            .Add("trim", static (string set, string text) => GoStrings.Trim(text, set))
            .Add<string, string>("trimPrefix", GoStrings.TrimPrefix)
            .Add<string, string>("trimSuffix", GoStrings.TrimSuffix)
            .Add("trimSpace", static (string text) => text.Trim())
            .Add("toUpper", static (string text) => GoStrings.Map(text, GoStrings.Upper))
            .Add("toLower", static (string text) => GoStrings.Map(text, GoStrings.Lower))
            .Add<string>("toTitle", Title)
            .Add<nint, string>("indent", Indent)
            .Add("replaceAll", static (string old, string with, string text) => GoStrings.Replace(text, old, with))
            .Add(
                "regexMatch",
                static (CancellationToken token, string pattern, string text) =>
                    Patterns.IsFound(Patterns.Read(pattern), text, token)
            )
            .Add(
                "regexReplaceAll",
                static (CancellationToken token, string pattern, string with, string text) =>
                    Patterns.Replace(Patterns.Read(pattern), text, with, token)
            )
            .Add(
                "parseBool",
                static (string text) => Parsed("Bool", text, GoNumber.ParseBool(text, out var value), value)
            )
            .Add("parseInt", static (string text) => ParseInt(text))
            .Add(
                "parseUint",
                static (string text) => Parsed("Uint", text, GoNumber.ParseUnsigned(text, 10, out var value), value)
            )
            .Add(
                "parseFloat",
                static (string text) => Parsed("Float", text, GoNumber.ParseFloat(text, out var value), value)
            );

    public static long ParseInt(string text) => Parsed("Int", text, GoNumber.ParseDecimal(text, out var value), value);

    // A KV entry that has not been fetched yet is empty, so the empty string is not an error.
    private static T Parsed<T>(string type, string text, GoNumberFault fault, T value) =>
        fault == GoNumberFault.None || text.Length == 0
            ? value
            : throw new TemplateException($"parse{type}: {GoNumber.Describe("Parse" + type, text, fault)}");

    private static string[] Split(string separator, string text) =>
        text.Trim() is { Length: > 0 } trimmed ? GoStrings.Split(trimmed, separator) : [];

    private static GoMap SplitToMap(string between, string within, string text) =>
        new(
            StringMap,
            Split(between, text)
                .Select(item => GoStrings.Split(item, within, 2))
                .Where(static pair => pair.Length == 2)
                .Select(static pair => ((object)pair[0], (object?)pair[1]))
        );

    private static string Indent(nint width, string text)
    {
        var spaces =
            width < 0
                ? throw new TemplateException("indent value must be a positive integer")
                : GoStrings.Repeat(" ", width);
        return GoStrings.Join("\n", text.Split('\n').Select(line => line.Length == 0 ? line : spaces + line));
    }

    /// <summary>
    /// Capitalizes each word. As in Unicode's UAX 29, a word continues across digits, marks, underscores and a single
    /// apostrophe, period or colon.
    /// </summary>
    private static string Title(string text)
    {
        var (isInWord, wasJoiner) = (false, false);
        return GoStrings.Map(
            text,
            rune =>
            {
                var isJoiner = rune.Value is '\'' or '.' or ':' or '·' or '‘' or '’';
                var isCased = Rune.GetUnicodeCategory(rune) <= UnicodeCategory.TitlecaseLetter;
                var converted = isCased && !isInWord ? GoStrings.Title(rune) : rune;
                isInWord = isCased || (isInWord && (isJoiner ? !wasJoiner : ContinuesWord(rune)));
                wasJoiner = isJoiner;
                return converted;
            }
        );
    }

    // Each character of the scripts from U+3040 to U+9FFF, which have no spaces, is a word.
    private static bool ContinuesWord(Rune rune) =>
        rune.Value is < 0x3040 or > 0x9fff
        && Rune.GetUnicodeCategory(rune)
            is <= UnicodeCategory.LetterNumber
                or UnicodeCategory.ConnectorPunctuation
                or UnicodeCategory.Format;
}
