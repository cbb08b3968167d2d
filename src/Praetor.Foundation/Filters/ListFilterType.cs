namespace Praetor.Foundation.Filters;

/// <summary>
/// Tests whether a list is empty or contains a value. A longer selector applies to the elements, and matches if any
/// element matches.
/// </summary>
internal sealed class ListFilterType<T>(FilterType<T> element) : FilterType<IReadOnlyList<T>?>
{
    internal override Func<IReadOnlyList<T>?, bool>? Bind(FilterBinding binding)
    {
        if (!binding.IsSelected)
        {
            return element.Bind(binding) is { } matches ? BindAny(matches, binding) : null;
        }

        if (
            !binding.Accepts(
                element.HasEquality ? [FilterOperator.In, FilterOperator.IsEmpty] : [FilterOperator.IsEmpty]
            )
        )
        {
            return null;
        }

        var isNegative = binding.Operator.IsNegative();
        if (binding.Operator.Positive() == FilterOperator.IsEmpty)
        {
            return list => list is { Count: > 0 } == isNegative;
        }

        if (element.BindEquality(binding) is not { } equals)
        {
            return null;
        }

        var contains = BindAny(equals, binding);
        return isNegative ? list => !contains(list) : contains;
    }

    private static Func<IReadOnlyList<T>?, bool> BindAny(Func<T, bool> matches, FilterBinding binding)
    {
        // A step compares 512 characters.
        var (budget, steps) = (binding.Budget, 1 + (binding.Value.Length / 512));
        return list =>
        {
            for (var index = 0; index < list?.Count && budget.TrySpend(steps); index++)
            {
                if (matches(list[index]))
                {
                    return true;
                }
            }

            return false;
        };
    }
}
