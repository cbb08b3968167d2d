namespace Praetor.Foundation.Limits;

/// <summary>
/// Limits the work of one search or filter. A step is one instruction of a regular expression at one character, 10 to
/// 20 ns. Steps are counted instead of time, so that the outcome does not depend on the machine or its load. Not
/// thread-safe.
/// </summary>
/// <param name="steps">How many may be spent.</param>
/// <param name="cancellationToken">Ends the work earlier.</param>
public sealed class StepBudget(long steps, CancellationToken cancellationToken)
{
    private long _left = steps;

    /// <summary>For work that only its steps end.</summary>
    public StepBudget(long steps)
        : this(steps, CancellationToken.None) { }

    /// <summary>Whether steps were refused. The results of the work mean nothing then.</summary>
    public bool IsExhausted => _left < 0;

    /// <summary>Counts steps; false if they are more than are left, and for all steps after that.</summary>
    /// <exception cref="OperationCanceledException">The token is cancelled.</exception>
    public bool TrySpend(long count)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return !IsExhausted && (_left -= count) >= 0;
    }

    /// <summary>Allows further steps, unless the budget is exhausted.</summary>
    internal void Add(long count) => _left += IsExhausted ? 0 : count;

    /// <summary>Begins again with so many steps.</summary>
    internal void Reset(long count) => _left = count;
}
