using Praetor.Foundation.Text;

namespace Praetor.Templates.Library.Formats;

/// <summary>Base 32 with padding (RFC 4648, section 6), with Go's error texts.</summary>
internal static class Base32
{
    private const string Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    public static string Encode(string text) => string.Concat(GoString.ToBytes(text).Chunk(5).Select(EncodeGroup));

    /// <summary>Decodes the text. Line breaks and characters after the padding are skipped.</summary>
    /// <exception cref="TemplateException">The text is not valid base32.</exception>
    public static string Decode(string text)
    {
        var digits = string.Concat(text.Where(static it => it is not ('\r' or '\n')));
        var end = digits.TakeWhile(Alphabet.Contains).Count();
        if (Validate(digits, end) is { } position)
        {
            throw new TemplateException($"illegal base32 data at input byte {position}");
        }

        List<byte> bytes = [];
        var (bits, count) = (0, 0);
        foreach (var digit in digits.AsSpan(0, end))
        {
            (bits, count) = (((bits & 0xff) << 5) | Alphabet.IndexOf(digit), count + 5);
            if (count >= 8)
            {
                bytes.Add(unchecked((byte)(bits >> (count -= 8))));
            }
        }

        return GoString.FromBytes([.. bytes]);
    }

    private static string EncodeGroup(byte[] bytes)
    {
        var bits = bytes.Aggregate(0L, static (all, next) => (all << 8) | next) << (8 * (5 - bytes.Length));
        var digits = Enumerable
            .Range(0, ((8 * bytes.Length) + 4) / 5)
            .Select(at => Alphabet[(int)((bits >> (35 - (5 * at))) & 31)]);
        return string.Concat(digits).PadRight(8, '=');
    }

    /// <summary>
    /// Validates the text after the last digit. Returns the error position that Go reports, or null if the text is
    /// valid.
    /// </summary>
    private static int? Validate(string digits, int end)
    {
        var (given, padding) = (end % 8, digits[end..]);
        if (padding.Length == 0)
        {
            return (given == 0 ? null : end - given);
        }

        if (padding[0] != '=' || given < 2 || padding.Length > 8)
        {
            return end;
        }

        if (padding.Length < 8 - given)
        {
            return digits.Length;
        }

        if (padding.AsSpan(0, 8 - given).IndexOfAnyExcept('=') is >= 0 and var wrong)
        {
            return end + wrong - 1;
        }

        if (given is 3 or 6)
        {
            return end;
        }

        return null;
    }
}
