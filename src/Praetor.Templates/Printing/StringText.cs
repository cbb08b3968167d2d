using Praetor.Foundation.Text;

namespace Praetor.Templates.Printing;

/// <summary>The verbs of <c>printf</c> for strings.</summary>
internal static class StringText
{
    /// <summary>Returns null if the verb does not apply to strings.</summary>
    public static string? Format(string text, Directive directive) =>
        directive.Verb.Value switch
        {
            'v' when directive.IsGoSyntax => directive.Pad(GoQuote.QuoteWhole(Cut(text, directive.Precision))),
            'v' or 's' => directive.Pad(Cut(text, directive.Precision)),
            'q' => directive.Pad(Quoted(Cut(text, directive.Precision), directive)),
            'x' or 'X' => directive.Pad(
                Hexadecimal(GoString.ToBytes(text).Take(directive.Precision ?? int.MaxValue), directive)
            ),
            _ => null,
        };

    private static string Cut(string text, int? codePoints) =>
        codePoints is { } count
            ? text[..text.EnumerateRunes().Take(count).Sum(static rune => rune.Utf16SequenceLength)]
            : text;

    private static string Quoted(string text, Directive directive) =>
        directive.Has('#') && CanBeRaw(text) ? $"`{text}`" : GoQuote.Quote(text, '"', isAscii: directive.Has('+'));

    private static bool CanBeRaw(string text) =>
        System.Text.Unicode.Utf8.IsValid(GoString.ToBytes(text))
        && !text.Any(static it => it is (< ' ' and not '\t') or '`' or '\x7f' or '\uFEFF');

    /// <summary>The <c>#</c> flag adds the prefix <c>0x</c>. The space flag puts spaces between the bytes.</summary>
    private static string Hexadecimal(IEnumerable<byte> bytes, Directive directive)
    {
        var isSpaced = directive.Has(' ');
        var digits = bytes.Select(
            (it, at) => (directive.Has('#') && (isSpaced || at == 0) ? "0x" : "") + Convert.ToHexStringLower([it])
        );
        var text = string.Join(isSpaced ? " " : "", digits);
        return directive.Verb.Value == 'X' ? text.ToUpperInvariant() : text;
    }
}
