using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Formats;

/// <summary>
/// The order in which Go's yaml.v2 writes keys: numbers first, then strings with their runs of digits compared as
/// numbers.
/// </summary>
internal static class YamlKeyOrder
{
    public static readonly IComparer<object> Comparer = Comparer<object>.Create(Compare);

    private static int Compare(object left, object right) =>
        (GoValues.ToScalar(left), GoValues.ToScalar(right)) switch
        {
            (string one, string other) => Compare(one, other),
            (string, _) => 1,
            (_, string) => -1,
            _ => ToNumber(left).CompareTo(ToNumber(right)),
        };

    private static double ToNumber(object key) =>
        key as double? ?? (double)(GoValues.ToInteger(key) ?? (key is true ? 1 : 0));

    private static int Compare(string left, string right)
    {
        var at = left.AsSpan().CommonPrefixLength(right);
        if (at == left.Length || at == right.Length)
        {
            return left.Length - right.Length;
        }

        if (char.IsLetter(left[at]) || char.IsLetter(right[at]))
        {
            return (char.IsLetter(left[at]), left[at]).CompareTo((char.IsLetter(right[at]), right[at]));
        }

        // Zeros that follow a nonzero digit are not leading zeros.
        var isInNumber =
            left.AsSpan(0, at).TrimEnd('0') is [.., >= '1' and <= '9'] && (left[at] == '0' || right[at] == '0');
        return ReadRank(left, at, isInNumber).CompareTo(ReadRank(right, at, isInNumber));
    }

    private static (long Number, int End, char First) ReadRank(string key, int at, bool isInNumber)
    {
        var (number, end) = (isInNumber ? 1L : 0L, at);
        for (; end < key.Length && char.IsAsciiDigit(key[end]); end++)
        {
            number = unchecked((number * 10) + (key[end] - '0'));
        }

        return (number, end, key[at]);
    }
}
