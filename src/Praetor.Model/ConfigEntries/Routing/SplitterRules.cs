using System.Globalization;
using Praetor.Foundation.Text;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>
/// Validates a <see cref="ServiceSplitter"/> in isolation. The error texts and their order are Consul's.
/// </summary>
internal static class SplitterRules
{
    private const int HundredthsOfAll = 100 * 100;

    public static string? Validate(ServiceSplitter splitter) =>
        ValidateName(splitter.Name)
        ?? (
            splitter.Splits is { Count: > 0 } splits
                ? ValidateMeta(splitter.Meta) ?? ValidateRepetition(splits, splitter.Name) ?? ValidateSum(splits)
                : "no splits configured"
        );

    /// <summary>Rejects duplicate destinations. Splits that modify headers are exempt.</summary>
    private static string? ValidateRepetition(IReadOnlyList<ServiceSplit> splits, string own)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        var destinations =
            from split in splits
            where split is { RequestHeaders: null, ResponseHeaders: null }
            select $"service={GoQuote.Quote(split.Service.Length > 0 ? split.Service : own)}, subset={GoQuote.Quote(split.ServiceSubset)}, "
                + $"namespace={GoQuote.Quote(split.Namespace)}, partition={GoQuote.Quote(split.Partition)}";
        return After("split destination occurs more than once: ", destinations.FirstOrDefault(it => !seen.Add(it)));
    }

    private static string? ValidateSum(IReadOnlyList<ServiceSplit> splits)
    {
        var sum = splits.Aggregate(Int128.Zero, static (total, split) => total + ServiceSplit.Hundredths(split.Weight));
        return sum == HundredthsOfAll
            ? null
            : string.Create(
                CultureInfo.InvariantCulture,
                $"the sum of all split weights must be 100, not {(float)sum / 100f:F6}"
            );
    }
}
