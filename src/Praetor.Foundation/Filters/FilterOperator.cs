namespace Praetor.Foundation.Filters;

/// <summary>A comparison operator. Each positive operator must directly precede its negation.</summary>
/// <remarks>
/// <c>contains</c> is <see cref="In"/> with its operands swapped, and has that name in error texts too.
/// </remarks>
internal enum FilterOperator
{
    Equal,
    NotEqual,
    In,
    NotIn,
    IsEmpty,
    IsNotEmpty,
    Matches,
    NotMatches,
}

internal static class FilterOperators
{
    public static bool IsNegative(this FilterOperator it) => ((int)it & 1) == 1;

    /// <summary>The operator without its <c>Not</c>.</summary>
    public static FilterOperator Positive(this FilterOperator it) => (FilterOperator)((int)it & ~1);

    /// <summary>
    /// Whether the operator matches where a map lacks the selected key. Consul's rule is not quite logical: both
    /// <c>matches</c> and <c>not matches</c> do.
    /// </summary>
    public static bool MatchesMissing(this FilterOperator it) =>
        it is not (FilterOperator.Equal or FilterOperator.In or FilterOperator.IsNotEmpty);

    /// <summary>Its name in Consul's error texts.</summary>
    public static string Name(this FilterOperator it) =>
        it switch
        {
            FilterOperator.Equal => "Equal",
            FilterOperator.NotEqual => "Not Equal",
            FilterOperator.In => "In",
            FilterOperator.NotIn => "Not In",
            FilterOperator.IsEmpty => "Is Empty",
            FilterOperator.IsNotEmpty => "Is Not Empty",
            FilterOperator.Matches => "Matches",
            _ => "Not Matches",
        };
}
