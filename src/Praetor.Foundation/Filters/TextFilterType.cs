namespace Praetor.Foundation.Filters;

/// <summary>Texts, which are compared with regard to case.</summary>
internal sealed class TextFilterType : FilterType<string>
{
    internal override bool HasEquality => true;

    internal override Func<string, bool>? Bind(FilterBinding binding)
    {
        if (!binding.Accepts(FilterOperator.Equal, FilterOperator.In, FilterOperator.Matches))
        {
            return null;
        }

        var wanted = binding.Value;
        Func<string, bool>? matches = binding.Operator.Positive() switch
        {
            FilterOperator.Equal => BindEquality(binding),
            FilterOperator.In => text => text.Contains(wanted, StringComparison.Ordinal),
            _ => binding.TryReadPattern(out var pattern) ? text => pattern.Search(text, binding.Cancellation) : null,
        };
        return matches is not null && binding.Operator.IsNegative() ? text => !matches(text) : matches;
    }

    internal override Func<string, bool> BindEquality(FilterBinding binding)
    {
        var wanted = binding.Value;
        return text => text == wanted;
    }
}
