using System.Globalization;

namespace Praetor.Foundation.Wire;

/// <summary>Floating-point numbers as Go's JSON writes them: https://pkg.go.dev/encoding/json#Marshal.</summary>
public static class JsonNumber
{
    /// <summary>The shortest digits, with an exponent below 1e-6 and from 1e21 on.</summary>
    /// <exception cref="JsonFormatException">The value is infinite or NaN, which JSON cannot represent.</exception>
    public static string Format(double value)
    {
        if (!double.IsFinite(value))
        {
            var name =
                double.IsNaN(value) ? "NaN"
                : value > 0 ? "+Inf"
                : "-Inf";
            throw new JsonFormatException("json: unsupported value: " + name);
        }

        var shortest = value.ToString("R", CultureInfo.InvariantCulture);
        var exponent = shortest.IndexOf('E', StringComparison.Ordinal);
        return exponent < 0 ? shortest : Scientific(value, shortest, exponent);
    }

    /// <summary>.NET has an exponent below 1e-5 and from 1e15 on, which is earlier than Go.</summary>
    private static string Scientific(double value, string shortest, int exponentAt)
    {
        if (Math.Abs(value) is >= 1e-6 and < 1e21)
        {
            // The same digits without an exponent: a decimal holds 28, and there are 17 at most.
            return decimal.Parse(shortest, NumberStyles.Float, CultureInfo.InvariantCulture)
                .ToString("0.############################", CultureInfo.InvariantCulture);
        }

        var exponent = int.Parse(
            shortest.AsSpan(exponentAt + 1),
            NumberStyles.AllowLeadingSign,
            CultureInfo.InvariantCulture
        );
        var sign = exponent < 0 ? '-' : '+';
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{shortest.AsSpan(0, exponentAt)}e{sign}{Math.Abs(exponent)}"
        );
    }
}
