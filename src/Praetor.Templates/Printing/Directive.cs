using System.Text;

namespace Praetor.Templates.Printing;

/// <summary>One directive of a format, such as <c>%-8.3f</c>.</summary>
/// <param name="Verb">The character that ends it.</param>
/// <param name="Flags">The flags that are set, out of <c>+-# 0</c>.</param>
/// <param name="Width">The minimum width in code points.</param>
/// <param name="Precision">Digits of a number, or code points of a string; null if it has none.</param>
internal readonly record struct Directive(Rune Verb, string Flags, int Width, int? Precision)
{
    public static readonly Directive Plain = new(new Rune('v'), "", 0, null);

    /// <summary>Whether the directive is <c>%#v</c>, which prints a value in Go syntax.</summary>
    public bool IsGoSyntax => Verb.Value == 'v' && Has('#');

    public bool PadsWithZeros => Has('0') && !Has('-');

    /// <summary>
    /// The prefix of a non-negative number. With <c>%v</c>, the plus flag prints field names instead of a sign.
    /// </summary>
    public string PositiveSign =>
        Has('+') && Verb.Value != 'v' ? "+"
        : Has(' ') ? " "
        : "";

    public bool Has(char flag) => Flags.Contains(flag, StringComparison.Ordinal);

    /// <summary>
    /// Pads the text to the width with spaces, or with zeros if the flags and the caller allow zeros.
    /// </summary>
    public string Pad(string text, bool allowsZeros = true)
    {
        var missing = Width == 0 ? 0 : Width - text.EnumerateRunes().Count();
        return missing <= 0 ? text
            : Has('-') ? text + new string(' ', missing)
            : new string(allowsZeros && PadsWithZeros ? '0' : ' ', missing) + text;
    }
}
