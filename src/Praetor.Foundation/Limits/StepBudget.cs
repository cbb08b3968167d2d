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

    /// <summary>Creates a budget that cannot be cancelled.</summary>
    public StepBudget(long steps)
        : this(steps, CancellationToken.None) { }

    /// <summary>Whether the budget was exceeded. The results of the work are then invalid.</summary>
    public bool IsExhausted => _left < 0;

    /// <summary>Charges steps. Returns false if they exceed the budget, and for every later call.</summary>
    /// <exception cref="OperationCanceledException">The token is cancelled.</exception>
    public bool TrySpend(long count)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return !IsExhausted && (_left -= count) >= 0;
    }

    /// <summary>Allows further steps, unless the budget is exhausted.</summary>
    internal void Add(long count) => _left += IsExhausted ? 0 : count;

    /// <summary>Sets the number of remaining steps.</summary>
    internal void Reset(long count) => _left = count;
}
