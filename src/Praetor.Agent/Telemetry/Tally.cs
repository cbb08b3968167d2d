namespace Praetor.Agent.Telemetry;

/// <summary>The statistics of a counter or a sample over a period.</summary>
/// <param name="Count">How many measurements there were.</param>
/// <param name="Min">Positive infinity if there is no measurement.</param>
/// <param name="Max">Negative infinity if there is no measurement.</param>
public readonly record struct Tally(long Count, double Sum, double SumOfSquares, double Min, double Max)
{
    /// <summary>The tally before the first measurement.</summary>
    public static readonly Tally Empty = new(0, 0, 0, double.PositiveInfinity, double.NegativeInfinity);

    public double Mean => Count == 0 ? 0 : Sum / Count;

    /// <summary>The standard deviation of a sample; 0 for fewer than two measurements.</summary>
    public double StandardDeviation =>
        // Rounding can make the difference of two large numbers negative.
        Count < 2
            ? 0
            : Math.Sqrt(Math.Max(0, (Count * SumOfSquares) - (Sum * Sum)) / ((double)Count * (Count - 1)));

    /// <summary>
    /// Uses the mean if the minimum and maximum are missing. The extremes of a concurrent measurement can land in an
    /// earlier reading than its count.
    /// </summary>
    public Tally WithExtremes() => Min <= Max ? this : this with { Min = Mean, Max = Mean };

    public Tally Plus(Tally other) =>
        new(
            Count + other.Count,
            Sum + other.Sum,
            SumOfSquares + other.SumOfSquares,
            Math.Min(Min, other.Min),
            Math.Max(Max, other.Max)
        );
}
