namespace Praetor.Foundation.Filters;

/// <summary>
/// Tests whether a map is empty or contains a key. A longer selector names a key and compares its value.
/// </summary>
internal sealed class MapFilterType<T>(FilterType<T> value, Func<T>? missing = null)
    : FilterType<IReadOnlyDictionary<string, T>?>
{
    internal override Func<IReadOnlyDictionary<string, T>?, bool>? Bind(FilterBinding binding)
    {
        if (!binding.IsSelected)
        {
            var key = binding.TakeName();
            if (value.Bind(binding) is not { } matches)
            {
                return null;
            }

            var matchesMissing = missing is null
                ? binding.Operator.MatchesMissing()
                : binding.Operator != FilterOperator.Matches && matches(missing());
            return map => map is not null && map.TryGetValue(key, out var found) ? matches(found) : matchesMissing;
        }

        if (!binding.Accepts(FilterOperator.In, FilterOperator.IsEmpty))
        {
            return null;
        }

        var (wanted, isNegative) = (binding.Value, binding.Operator.IsNegative());
        return binding.Operator.Positive() == FilterOperator.IsEmpty
            ? map => map is { Count: > 0 } == isNegative
            : map => (map?.ContainsKey(wanted) ?? false) != isNegative;
    }
}
