namespace Praetor.Foundation.Filters;

/// <summary>Compares strings. All comparisons are case-sensitive.</summary>
internal sealed class TextFilterType : FilterType<string>
{
    internal override bool HasEquality => true;

    internal override Func<string, bool>? Bind(FilterBinding binding)
    {
        if (!binding.Accepts(FilterOperator.Equal, FilterOperator.In, FilterOperator.Matches))
        {
            return null;
        }

        var (wanted, budget) = (binding.Value, binding.Budget);
        Func<string, bool>? matches = binding.Operator.Positive() switch
        {
            FilterOperator.Equal => BindEquality(binding),
            FilterOperator.In => text =>
                budget.TrySpend(StepsToFind(wanted, text)) && text.Contains(wanted, StringComparison.Ordinal),
            _ => binding.TryReadPattern(out var pattern) ? text => pattern.IsMatch(text, budget) : null,
        };
        return matches is not null && binding.Operator.IsNegative() ? text => !matches(text) : matches;
    }

    internal override Func<string, bool> BindEquality(FilterBinding binding)
    {
        var wanted = binding.Value;
        return text => text == wanted;
    }

    /// <summary>
    /// The worst case, in which the part nearly matches at every position. A step is enough for eight positions, or for
    /// comparing 512 characters.
    /// </summary>
    private static long StepsToFind(string wanted, string text) =>
        Math.Max(0, text.Length - wanted.Length) * (64L + wanted.Length) / 512;
}
