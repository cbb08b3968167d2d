using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Filters;

/// <summary>
/// The steps that one filter may take in one request. There are some for each record, so that a large catalog can be
/// filtered, and none for the size of a record, which a client chooses. Not thread-safe.
/// </summary>
/// <param name="expression">The filter's text.</param>
/// <param name="cancellationToken">Cancelled when the client disconnects.</param>
internal sealed class FilterBudget(string expression, CancellationToken cancellationToken)
{
    // Below a second: a usual regular expression over 10 MB of text.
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
