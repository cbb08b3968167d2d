using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Foundation.Filters;

/// <summary>
/// The comparisons of an expression while they are bound to the fields of a record, one after another. Holds the first
/// fault, with Consul's error text.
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

    /// <summary>Ends the reading of regular expressions.</summary>
    internal CancellationToken Cancellation { get; init; }

    internal string? Fault { get; private set; }

    /// <summary>What the regular expressions cost to read. Together they may cost as much as one.</summary>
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

    /// <summary>Passes the selector's next name: a field, or a key of a map.</summary>
    internal string TakeName() => _comparison.Selector[_namesPassed++];

    /// <summary>
    /// Whether the selector ends here and the operator, or its opposite, is one of these; notes the fault otherwise.
    /// </summary>
    internal bool Accepts(params ReadOnlySpan<FilterOperator> operators)
    {
        if (!IsSelected)
        {
            TakeName();
            RefuseSelector();
            return false;
        }

        if (operators.Contains(Operator.Positive()))
        {
            return true;
        }

        Refuse($"Invalid match operator {GoQuote.Quote(Operator.Name())} for selector {GoQuote.Quote(Selector)}");
        return false;
    }

    /// <summary>The last name that was passed does not exist.</summary>
    internal void RefuseSelector() => Refuse($"Selector {GoQuote.Quote(Selector)} is not valid");

    /// <summary>The value is not one of the field's type.</summary>
    internal void RefuseValue(string why) =>
        Refuse($"Failed to coerce value {GoQuote.Quote(Value)} for selector {GoQuote.Quote(Selector)}: {why}");

    /// <summary>Reads the value as a regular expression.</summary>
    internal bool TryReadPattern([NotNullWhen(true)] out GoPattern? pattern)
    {
        Cancellation.ThrowIfCancellationRequested();
        if (!GoPattern.TryRead(Value, out pattern, out var error))
        {
            Refuse($"Failed to compile regular expression {GoQuote.Quote(Value)}: {error}");
            return false;
        }

        _patternSize += pattern.Size;
        PatternWork += pattern.Work;
        if (_patternSize > PatternSizeMax || PatternWork > Re2Cursor.WorkMax)
        {
            Refuse("the regular expressions are too large together");
            return false;
        }

        return true;
    }

    /// <summary>The selector as far as it was passed.</summary>
    private string Selector => string.Join('.', _comparison.Selector.Take(_namesPassed));

    private void Refuse(string fault) => Fault ??= fault;
}
