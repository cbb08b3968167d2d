using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Foundation.Filters;

/// <summary>
/// The state for binding an expression's comparisons to the fields of a record, one at a time. It keeps the first
/// error, with Consul's message.
/// </summary>
public sealed class FilterBinding
{
    /// <summary>
    /// The most steps that all regular expressions of a filter may have together. They run on every record, so their
    /// cost adds up. The largest single expression that can be read fits.
    /// </summary>
    private const int PatternSizeMax = 30_000;

    private Comparison _comparison = new([], FilterOperator.Equal, "");
    private int _namesPassed;
    private int _patternSize;

    internal FilterBinding(StepBudget budget) => Budget = budget;

    /// <summary>
    /// Charged by the bound comparisons whose work grows with the record: searches in texts and lists.
    /// </summary>
    internal StepBudget Budget { get; }

    /// <summary>Cancels the parsing of regular expressions.</summary>
    internal CancellationToken Cancellation { get; init; }

    internal string? Fault { get; private set; }

    /// <summary>
    /// The total cost of parsing the regular expressions. It has the same limit as a single expression.
    /// </summary>
    internal int PatternWork { get; private set; }

    internal FilterOperator Operator => _comparison.Operator;

    internal string Value => _comparison.Value;

    /// <summary>Whether the selector ends at the present value, so that it is the one to compare.</summary>
    internal bool IsSelected => _namesPassed == _comparison.Selector.Count;

    internal void Begin(Comparison comparison)
    {
        _comparison = comparison;
        _namesPassed = 0;
    }

    /// <summary>Consumes the selector's next name, which is a field or a map key.</summary>
    internal string TakeName() => _comparison.Selector[_namesPassed++];

    /// <summary>
    /// Checks that the selector ends here and that the operator or its negation is in the list. Records an error
    /// otherwise.
    /// </summary>
    internal bool Accepts(params ReadOnlySpan<FilterOperator> operators)
    {
        if (!IsSelected)
        {
            TakeName();
            RejectSelector();
            return false;
        }

        if (operators.Contains(Operator.Positive()))
        {
            return true;
        }

        Reject($"Invalid match operator {GoQuote.Quote(Operator.Name())} for selector {GoQuote.Quote(Selector)}");
        return false;
    }

    /// <summary>Records that the last consumed name does not exist.</summary>
    internal void RejectSelector() => Reject($"Selector {GoQuote.Quote(Selector)} is not valid");

    /// <summary>Records that the value cannot be converted to the field's type.</summary>
    internal void RejectValue(string why) =>
        Reject($"Failed to coerce value {GoQuote.Quote(Value)} for selector {GoQuote.Quote(Selector)}: {why}");

    /// <summary>Reads the value as a regular expression.</summary>
    internal bool TryReadPattern([NotNullWhen(true)] out GoPattern? pattern)
    {
        Cancellation.ThrowIfCancellationRequested();
        if (!GoPattern.TryRead(Value, out pattern, out var error))
        {
            Reject($"Failed to compile regular expression {GoQuote.Quote(Value)}: {error}");
            return false;
        }

        _patternSize += pattern.Size;
        PatternWork += pattern.Work;
        if (_patternSize > PatternSizeMax || PatternWork > Re2Cursor.WorkMax)
        {
            Reject("the regular expressions are too large together");
            return false;
        }

        return true;
    }

    /// <summary>The part of the selector that has been consumed.</summary>
    private string Selector => string.Join('.', _comparison.Selector.Take(_namesPassed));

    private void Reject(string fault) => Fault ??= fault;
}
