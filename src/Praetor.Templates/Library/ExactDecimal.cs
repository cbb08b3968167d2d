using System.Globalization;
using System.Numerics;
using Praetor.Templates.Printing;

namespace Praetor.Templates.Library;

/// <summary>
/// An arbitrary-precision decimal number, so that 0.1 and 0.2 add up to 0.3. .NET's <c>decimal</c> is limited to 29
/// digits.
/// </summary>
/// <param name="Digits">The number without its point.</param>
/// <param name="Scale">The number of decimal places. It is never negative.</param>
internal readonly record struct ExactDecimal(BigInteger Digits, int Scale)
{
    // The number of decimal places that Sprig keeps in a quotient.
    private const int QuotientScale = 16;

    /// <summary>The shortest decimal that reads back as the value.</summary>
    /// <exception cref="TemplateException">The value is infinite or NaN.</exception>
    public static ExactDecimal FromDouble(double value)
    {
        if (!double.IsFinite(value))
        {
            throw new TemplateException($"Cannot create a Decimal from {GoFormat.ToText(value)}");
        }

        var parts = value.ToString("R", CultureInfo.InvariantCulture).Split('E');
        var scale =
            (parts[0].Split('.') is [_, var decimals] ? decimals.Length : 0)
            - (parts is [_, var exponent] ? int.Parse(exponent, CultureInfo.InvariantCulture) : 0);
        var digits = BigInteger.Parse(
            parts[0].Replace(".", "", StringComparison.Ordinal),
            CultureInfo.InvariantCulture
        );
        return new(digits * Power(Math.Max(-scale, 0)), Math.Max(scale, 0));
    }

    public ExactDecimal Plus(ExactDecimal other)
    {
        var scale = Math.Max(Scale, other.Scale);
        return new((Digits * Power(scale - Scale)) + (other.Digits * Power(scale - other.Scale)), scale);
    }

    public ExactDecimal Minus(ExactDecimal other) => Plus(other with { Digits = -other.Digits });

    public ExactDecimal Times(ExactDecimal other) => new(Digits * other.Digits, Scale + other.Scale);

    /// <summary>Divides to 16 decimal places, and rounds a tie away from zero.</summary>
    public ExactDecimal Over(ExactDecimal other)
    {
        if (other.Digits.IsZero)
        {
            throw new TemplateException("decimal division by 0");
        }

        var doubled = 2 * Digits * Power(QuotientScale + other.Scale) / (other.Digits * Power(Scale));
        return new((doubled + doubled.Sign) / 2, QuotientScale);
    }

    public double ToDouble() => double.Parse(WithPoint(), CultureInfo.InvariantCulture);

    /// <summary>Formats the number without an exponent, with at least one digit on each side of the point.</summary>
    public string WithPoint()
    {
        var digits = BigInteger.Abs(Digits).ToString(CultureInfo.InvariantCulture).PadLeft(Scale + 1, '0');
        return $"{(Digits.Sign < 0 ? "-" : "")}{digits[..^Scale]}.{(Scale == 0 ? "0" : digits[^Scale..])}";
    }

    private static BigInteger Power(int exponent) => BigInteger.Pow(10, exponent);
}
