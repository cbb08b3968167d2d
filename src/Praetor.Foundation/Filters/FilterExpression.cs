namespace Praetor.Foundation.Filters;

/// <summary>A parsed filter expression. It does not know yet which fields the records have.</summary>
internal abstract record FilterExpression;

/// <summary>Matches if one of two or more parts does.</summary>
internal sealed record AnyOf(IReadOnlyList<FilterExpression> Parts) : FilterExpression;

/// <summary>Matches if all of two or more parts do.</summary>
internal sealed record AllOf(IReadOnlyList<FilterExpression> Parts) : FilterExpression;

/// <summary>Matches if the part does not.</summary>
internal sealed record Negation(FilterExpression Part) : FilterExpression;

/// <summary>Compares one field of a record with a value.</summary>
/// <param name="Selector">The names that lead to the field.</param>
/// <param name="Operator">How it is compared.</param>
/// <param name="Value">The value to compare with. Empty if the operator takes none.</param>
internal sealed record Comparison(IReadOnlyList<string> Selector, FilterOperator Operator, string Value)
    : FilterExpression;
