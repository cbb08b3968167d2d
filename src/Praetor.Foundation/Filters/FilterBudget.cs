using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Filters;

/// <summary>
/// Limits the steps of one filter in one request. Each record adds a fixed number of steps, so that a large catalog can
/// be filtered. A record's size adds none, because clients control it. Not thread-safe.
/// </summary>
/// <param name="expression">The filter's text.</param>
/// <param name="cancellationToken">Cancelled when the client disconnects.</param>
internal sealed class FilterBudget(string expression, CancellationToken cancellationToken)
{
    // This takes less than a second, and is enough to run a typical regular expression over 10 MB of text.
    private const long StepsMax = 50_000_000;

    // Ten times what a usual regular expression takes for an ID of 50 characters, or the longest filter that people
    // were seen to generate.
    private const int StepsPerRecord = 2500;

    // A comparison takes a step and has some 16 characters. All count for every record, also those that an "and" or
    // "or" skips.
    private readonly int _comparisons = expression.Length / 16;

    public StepBudget Steps { get; } = new(StepsMax, cancellationToken);

    public void Reset() => Steps.Reset(StepsMax);

    /// <summary>Adds a record's steps and charges its comparisons; false if the budget is exhausted.</summary>
    public bool TryBeginRecord()
    {
        Steps.Add(StepsPerRecord);
        return Steps.TrySpend(_comparisons);
    }
}
