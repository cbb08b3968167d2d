namespace Praetor.Foundation.Text;

/// <summary>A counted repetition such as <c>{2}</c>, <c>{2,}</c> or <c>{2,3}</c>, with its end position.</summary>
internal readonly record struct Re2Count(int Min, int? Max, int End)
{
    /// <summary>Counts saturate at this value to avoid overflow. It exceeds every valid count.</summary>
    private const int CountMax = 100_000;

    /// <summary>
    /// Parses the count at <c>from</c>. Returns null if it is malformed, and the brace is then a literal.
    /// </summary>
    public static Re2Count? TryRead(string text, int from)
    {
        var at = from + 1;
        if (TryReadNumber(text, ref at) is not { } min)
        {
            return null;
        }

        int? max = min;
        if (at < text.Length && text[at] == ',')
        {
            at++;
            max = TryReadNumber(text, ref at);
        }

        return at < text.Length && text[at] == '}' ? new Re2Count(min, max, at + 1) : null;
    }

    private static int? TryReadNumber(string text, ref int at)
    {
        var begin = at;
        var value = 0;
        for (; at < text.Length && char.IsAsciiDigit(text[at]); at++)
        {
            value = Math.Min((value * 10) + text[at] - '0', CountMax);
        }

        // Leading zeros are not allowed.
        if (at == begin || (text[begin] == '0' && at > begin + 1))
        {
            at = begin;
            return null;
        }

        return value;
    }
}
