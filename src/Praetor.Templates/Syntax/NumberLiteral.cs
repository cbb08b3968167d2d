using System.Text;
using System.Text.RegularExpressions;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Syntax;

/// <summary>
/// A number or character literal: https://go.dev/ref/spec#Integer_literals. Like an untyped constant in Go, it is
/// converted to the type of the parameter that receives it. Imaginary numbers are not supported, because no function
/// accepts them.
/// </summary>
/// <param name="Whole">Its value if that is a whole number of at most 64 bits.</param>
/// <param name="Float">The nearest floating-point value.</param>
/// <param name="IsWrittenAsFloat">Whether the literal becomes a float when any type is accepted.</param>
internal sealed partial record NumberLiteral(Int128? Whole, double Float, bool IsWrittenAsFloat)
{
    /// <summary>Parses a number literal. Returns null if the literal is invalid.</summary>
    /// <param name="text">The text of a number token.</param>
    /// <param name="cause">Go's error if the result is null.</param>
    public static NumberLiteral? ParseNumber(string text, out string cause)
    {
        cause = $"illegal number syntax: {GoQuote.Quote(text)}";
        if (MisplacedUnderscore().IsMatch(text))
        {
            return null;
        }

        var digits = text.Replace("_", "", StringComparison.Ordinal);
        if (GoNumber.ParseInteger(digits, out var signed) == GoNumberFault.None)
        {
            return From(signed);
        }

        if (GoNumber.ParseUnsigned(digits, out var unsigned) == GoNumberFault.None)
        {
            return From(unsigned);
        }

        if (ParseFloat(digits) is not { } value)
        {
            return null;
        }

        if (digits.AsSpan().IndexOfAny(".eEpP") < 0)
        {
            cause = $"integer overflow: {GoQuote.Quote(text)}";
            return null;
        }

        var isWhole = double.IsInteger(value) && value >= long.MinValue && value < ulong.MaxValue;
        return new NumberLiteral(isWhole ? (Int128)value : null, value, IsWrittenAsFloat: true);
    }

    /// <summary>
    /// Parses a literal such as <c>'a'</c> or <c>'\n'</c>. Returns null unless it contains exactly one character.
    /// </summary>
    public static NumberLiteral? ParseCharacter(string text)
    {
        if (text is "'\"'" or @"'\''")
        {
            return From(text[^2]);
        }

        // Apart from the two quotes, the escapes are those of strings.
        if (text is @"'\""'")
        {
            return null;
        }

        if (GoLiteral.ReadBytes($"\"{text[1..^1]}\"") is not { } bytes)
        {
            return null;
        }

        if (bytes is [var only])
        {
            return From(only);
        }

        if (Rune.DecodeFromUtf8(bytes, out var rune, out var length) == default && length == bytes.Length)
        {
            return From(rune.Value);
        }

        return null;
    }

    private static NumberLiteral From(Int128 whole) => new(whole, (double)whole, IsWrittenAsFloat: false);

    private static double? ParseFloat(string digits)
    {
        if (HexFloat().Match(digits) is not { Success: true, Groups: var parts })
        {
            return GoNumber.ParseFloat(digits, out var value) == GoNumberFault.None ? value : null;
        }

        var fraction = parts["fraction"].Value;
        return
            GoNumber.ParseUnsigned(parts["whole"].Value + fraction, 16, out var mantissa) == GoNumberFault.None
            && GoNumber.ParseDecimal(parts["exponent"].Value, out var exponent) == GoNumberFault.None
            && Math.ScaleB(mantissa, (int)exponent - 4 * fraction.Length) is var magnitude
            && double.IsFinite(magnitude)
            ? (digits[0] == '-' ? -magnitude : magnitude)
            : null;
    }

    [GeneratedRegex(@"^[+-]?0[xX](?<whole>[0-9a-fA-F]*)\.?(?<fraction>[0-9a-fA-F]*)[pP](?<exponent>[+-]?[0-9]{1,4})$")]
    private static partial Regex HexFloat();

    // An underscore is valid only between two digits, or between a base prefix and a digit.
    [GeneratedRegex(@"(?:^|[-+._pP])_|_(?:$|[-+._pP])|^[^xX]*(?:_[eE]|[eE]_)")]
    private static partial Regex MisplacedUnderscore();
}
