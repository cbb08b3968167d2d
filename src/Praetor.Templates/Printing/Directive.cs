using System.Text;

namespace Praetor.Templates.Printing;

/// <summary>One directive of a format, such as <c>%-8.3f</c>.</summary>
/// <param name="Verb">The character that ends it.</param>
/// <param name="Flags">Those of <c>+-# 0</c> that it has.</param>
/// <param name="Width">The least number of code points.</param>
/// <param name="Precision">Digits of a number, or code points of a string; null if it has none.</param>
internal readonly record struct Directive(Rune Verb, string Flags, int Width, int? Precision)
{
    public static readonly Directive Plain = new(new Rune('v'), "", 0, null);

    /// <summary>For <c>%#v</c>, which prints a value as Go's source would have it.</summary>
    public bool IsGoSyntax => Verb.Value == 'v' && Has('#');

    public bool PadsWithZeros => Has('0') && !Has('-');

    /// <summary>
    /// What stands before a number that is not negative. With <c>%v</c> a plus asks for the names of fields instead.
    /// </summary>
    public string PositiveSign =>
        Has('+') && Verb.Value != 'v' ? "+"
        : Has(' ') ? " "
        : "";

    public bool Has(char flag) => Flags.Contains(flag, StringComparison.Ordinal);

    /// <summary>The text with spaces, or with zeros if the flags and the caller allow it, up to the width.</summary>
    public string Pad(string text, bool allowsZeros = true)
    {
        var missing = Width == 0 ? 0 : Width - text.EnumerateRunes().Count();
        return missing <= 0 ? text
            : Has('-') ? text + new string(' ', missing)
            : new string(allowsZeros && PadsWithZeros ? '0' : ' ', missing) + text;
    }
}
