using System.Globalization;

namespace Praetor.Templates.Printing;

/// <summary>
/// The verbs <c>e</c>, <c>f</c>, <c>g</c> and <c>v</c> of <c>printf</c> for floats. Binary and hexadecimal forms are
/// not printed.
/// </summary>
internal static class FloatText
{
    private const int PrecisionDefault = 6;

    /// <summary>Returns null if the verb is not supported for floats.</summary>
    public static string? Format(double value, Directive directive)
    {
        if (directive.Verb.Value is not ('e' or 'E' or 'f' or 'F' or 'g' or 'G' or 'v'))
        {
            return null;
        }

        var sign = double.IsNegative(value) && !double.IsNaN(value) ? "-" : directive.PositiveSign;
        if (!double.IsFinite(value))
        {
            var text = double.IsNaN(value) ? sign + "NaN" : (sign.Length == 0 ? "+" : sign) + "Inf";
            return directive.Pad(text, allowsZeros: false);
        }

        var number = Unsigned(Math.Abs(value), directive);
        number = directive.Verb.Value is 'E' or 'G' ? number.ToUpperInvariant() : number;
        return directive.Pad(
            sign + number.PadLeft(directive.PadsWithZeros ? Math.Max(directive.Width - sign.Length, 0) : 0, '0')
        );
    }

    private static string Unsigned(double value, Directive directive)
    {
        var keepsPoint = directive.Has('#') && directive.Verb.Value != 'v';
        var precision = directive.Precision ?? PrecisionDefault;
        switch (directive.Verb.Value)
        {
            case 'e' or 'E':
                return Digits.Exact(value).Round(precision + 1).WithExponent(precision, keepsPoint);
            case 'f' or 'F':
                var exact = Digits.Exact(value);
                return exact.Round(exact.Point + precision).Plain(precision, keepsPoint);
            default:
                // Here the precision counts all digits, and zeros at the end are left out unless the flag # keeps them.
                precision = Math.Max(precision, 1);
                var digits = directive.Precision is null
                    ? Digits.Shortest(value)
                    : Digits.Exact(value).Round(precision);
                var count = keepsPoint ? Math.Max(precision, digits.Text.Length) : digits.Text.Length;
                return digits.Point - 1 < -4 || digits.Point - 1 >= precision
                    ? digits.WithExponent(Math.Max(count - 1, 0), keepsPoint)
                    : digits.Plain(Math.Max(count - digits.Point, 0), keepsPoint);
        }
    }

    /// <summary>
    /// The number 0.<paramref name="Text"/> times ten to the power of <paramref name="Point"/>; no zeros at the ends of
    /// the text.
    /// </summary>
    private readonly record struct Digits(string Text, int Point)
    {
        /// <summary>Returns the fewest digits that parse back to the same float.</summary>
        public static Digits Shortest(double value) => Read(value.ToString("R", CultureInfo.InvariantCulture));

        /// <summary>
        /// Returns all significant digits, of which a float has at most 767. Rounding is a separate step, because .NET
        /// would round a tie away from zero and Go rounds it to the even digit.
        /// </summary>
        public static Digits Exact(double value) => Read(value.ToString("E767", CultureInfo.InvariantCulture));

        /// <summary>Rounds to at most <paramref name="count"/> significant digits, with ties to even.</summary>
        public Digits Round(int count)
        {
            if (count >= Text.Length)
            {
                return this;
            }

            var isTie = count >= 0 && Text.AsSpan(count) is "5";
            if (count < 0 || (isTie ? count == 0 || Text[count - 1] % 2 == 0 : Text[count] < '5'))
            {
                return Create(Text[..Math.Max(count, 0)], Point);
            }

            var kept = Text[..count].TrimEnd('9');
            return kept.Length == 0 ? new Digits("1", Point + 1) : new Digits(kept[..^1] + (char)(kept[^1] + 1), Point);
        }

        public string Plain(int decimals, bool keepsPoint)
        {
            var whole = Math.Max(Point, 1);
            var all = (new string('0', whole - Point) + Text).PadRight(whole + decimals, '0');
            return all[..whole] + (decimals > 0 || keepsPoint ? "." : "") + all[whole..];
        }

        public string WithExponent(int decimals, bool keepsPoint) =>
            (this with { Point = 1 }).Plain(decimals, keepsPoint)
            + (Point - 1).ToString("'e+'00;'e-'00", CultureInfo.InvariantCulture);

        private static Digits Read(string number)
        {
            var parts = number.Split('E');
            var exponent = parts is [_, var written] ? int.Parse(written, CultureInfo.InvariantCulture) : 0;
            var point = parts[0].IndexOf('.', StringComparison.Ordinal);
            var all = parts[0].Replace(".", "", StringComparison.Ordinal);
            var significant = all.TrimStart('0');
            return Create(significant, (point < 0 ? all.Length : point) + exponent - (all.Length - significant.Length));
        }

        private static Digits Create(string digits, int point) =>
            digits.TrimEnd('0') is { Length: > 0 } text ? new Digits(text, point) : new Digits("", 1);
    }
}
