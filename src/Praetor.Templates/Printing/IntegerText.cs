using System.Globalization;
using System.Text;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Printing;

/// <summary>The verbs of <c>printf</c> for integers.</summary>
internal static class IntegerText
{
    /// <summary>Returns null if the verb does not apply to integers.</summary>
    public static string? Format(Int128 value, bool isUnsigned, Directive directive)
    {
        var magnitude = (ulong)Int128.Abs(value);
        var hasPrefix = directive.Has('#');
        return directive.Verb.Value switch
        {
            'v' when hasPrefix && isUnsigned => Number(value, "0x", Digits(magnitude, "x"), directive),
            'v' or 'd' => Number(value, "", Digits(magnitude, "d"), directive),
            'b' => Number(value, hasPrefix ? "0b" : "", Digits(magnitude, "b"), directive),
            'x' => Number(value, hasPrefix ? "0x" : "", Digits(magnitude, "x"), directive),
            'X' => Number(value, hasPrefix ? "0X" : "", Digits(magnitude, "X"), directive),
            'o' or 'O' => Number(
                value,
                directive.Verb.Value == 'O' ? "0o" : "",
                Convert.ToString(unchecked((long)magnitude), 8),
                directive
            ),
            'c' => directive.Pad(ToRune(value).ToString()),
            'q' => directive.Pad(GoQuote.Quote(ToRune(value).ToString(), '\'', isAscii: directive.Has('+'))),
            'U' => directive.Pad(CodePoint(value, directive), allowsZeros: false),
            _ => null,
        };
    }

    private static string Digits(ulong magnitude, string format) =>
        magnitude.ToString(format, CultureInfo.InvariantCulture);

    /// <summary>
    /// Pads the digits with zeros to the precision or, with the <c>0</c> flag and no precision, to the width. The
    /// prefix is not counted when zeros are added.
    /// </summary>
    private static string Number(Int128 value, string prefix, string digits, Directive directive)
    {
        if (value == 0 && directive.Precision == 0)
        {
            return directive.Pad("", allowsZeros: false);
        }

        var sign = value < 0 ? "-" : directive.PositiveSign;
        digits = digits.PadLeft(
            directive.Precision ?? (directive.PadsWithZeros ? Math.Max(directive.Width - sign.Length, 0) : 0),
            '0'
        );
        var octal = directive.Verb.Value is 'o' or 'O' && directive.Has('#') && digits[0] != '0' ? "0" : "";
        return directive.Pad(sign + prefix + octal + digits, allowsZeros: false);
    }

    private static string CodePoint(Int128 value, Directive directive)
    {
        var text = "U+" + Digits(unchecked((ulong)value), "X").PadLeft(Math.Max(directive.Precision ?? 0, 4), '0');
        var rune = ToRune(value);
        return directive.Has('#') && rune.Value == value && GoUnicode.IsPrintable(rune) ? $"{text} '{rune}'" : text;
    }

    private static Rune ToRune(Int128 value) =>
        Rune.TryCreate(int.CreateSaturating(value), out var rune) ? rune : Rune.ReplacementChar;
}
