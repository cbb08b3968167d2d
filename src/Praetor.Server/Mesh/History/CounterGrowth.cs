using Praetor.Model.Proxies;

namespace Praetor.Server.Mesh.History;

/// <summary>The difference between two reports of one counter of a proxy. Pure.</summary>
/// <param name="Ends">The services between which the proxy has counted.</param>
/// <param name="Counts">The previous report of the counter, and the current report.</param>
/// <param name="SentAtSeconds">When the agent sent the current report, as a Unix time by its own clock.</param>
internal readonly record struct CounterGrowth(
    (string Source, string Destination) Ends,
    (CallCount Earlier, CallCount Later) Counts,
    double SentAtSeconds
)
{
    /// <summary>The leader keeps an agent's report for this long, so no difference covers more time.</summary>
    public static readonly double SecondsMax = 2.5 * ProxyReport.RepeatInterval.TotalSeconds;

    /// <summary>Whether the counter belongs in the history, which omits the same calls as the topology.</summary>
    public bool IsBetweenServices =>
        Ends.Destination.Length > 0
        && Counts.Later is { Outcome: CallOutcomes.Passed or CallOutcomes.Failed or CallOutcomes.Denied }
        && Counts.Later.Failure != CallOutcomes.NoRoute;

    public long Calls => Math.Max(0, Counts.Later.Total - Counts.Earlier.Total);

    /// <summary>
    /// Whether the new calls are HTTP requests, which have a duration. A counter keeps its buckets when its service
    /// changes to TCP, so only buckets that have grown count.
    /// </summary>
    public bool IsHttp { get; } =
        Counts.Later.Milliseconds > 0 || Counts.Later.Buckets?.Sum() > (Counts.Earlier.Buckets?.Sum() ?? 0);

    /// <summary>Failed and denied calls have no buckets, and have a duration only in the proxy's last interval.</summary>
    public bool ShowsProtocol => Counts.Later is { Outcome: CallOutcomes.Passed } or { Rate: > 0 };

    /// <summary>
    /// Estimates when the calls happened, in seconds by the leader's clock. Reports arrive at irregular times, so
    /// steady traffic would look like a sawtooth if the calls counted at the time of their report.
    /// </summary>
    public (double From, double To) FindPeriod(double now)
    {
        var (earlier, later) = Counts;
        var end = now - Math.Clamp(SentAtSeconds - later.LastSeconds, 0, SecondsMax);

        // The previous call can be long ago. The rate then shows how long the new calls have taken. The slack covers
        // the fractions of seconds that LastSeconds lacks.
        var sincePrevious = (double)later.LastSeconds - earlier.LastSeconds;
        var atRate = later.Rate > 0 ? Calls / later.Rate : TrafficWindow.StepSeconds;
        var seconds = sincePrevious <= 1.5 * atRate ? sincePrevious : atRate;
        return (end - Math.Clamp(seconds, 1, SecondsMax), end);
    }

    /// <summary>Returns the new calls in one of the columns of <see cref="TrafficSeries"/>.</summary>
    public long CountCalls(int column)
    {
        var (earlier, later) = Counts;
        if (IsHttp && later.Outcome == CallOutcomes.Passed)
        {
            return column switch
            {
                TrafficSeries.UntimedRequests => Math.Max(
                    0,
                    CountGrowth(earlier.Buckets, later.Buckets)
                        - CountGrowth(earlier.SuccessBuckets, later.SuccessBuckets)
                ),
                < TrafficSeries.FirstBucket => 0,
                _ => Math.Max(0, GetSuccesses(later, column) - GetSuccesses(earlier, column)),
            };
        }

        var own = later.Outcome switch
        {
            CallOutcomes.Failed => TrafficSeries.Failed,
            CallOutcomes.Denied => TrafficSeries.Denied,
            _ => TrafficSeries.Untimed,
        };
        return column == own ? Calls : 0;
    }

    private static long CountGrowth(IReadOnlyList<long>? earlier, IReadOnlyList<long>? later) =>
        (later?.Sum() ?? 0) - (earlier?.Sum() ?? 0);

    private static long GetSuccesses(CallCount count, int column) =>
        count.SuccessBuckets?.ElementAtOrDefault(column - TrafficSeries.FirstBucket) ?? 0;
}
