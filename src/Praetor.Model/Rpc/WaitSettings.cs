using Praetor.Foundation.Text;

namespace Praetor.Model.Rpc;

/// <summary>How long blocking queries wait, at servers and at agents that serve them locally.</summary>
/// <param name="Default">The wait time of a query that specifies none (<c>default_query_time</c>).</param>
/// <param name="Max">The longest allowed wait time (<c>max_query_time</c>).</param>
public readonly record struct WaitSettings(TimeSpan Default, TimeSpan Max)
{
    /// <summary>The requested wait time within the limits.</summary>
    public TimeSpan Limit(GoDuration requested)
    {
        if (requested <= GoDuration.Zero)
        {
            return Default;
        }

        // A wait of less than one tick (100 ns) is rounded up.
        return TimeSpan.FromTicks(Math.Min(Math.Max(requested.ToTimeSpan().Ticks, 1), Max.Ticks));
    }

    /// <summary>
    /// A wait time plus up to a sixteenth, so that clients which began to wait together do not all return together.
    /// </summary>
    /// <param name="wait">The wait time.</param>
    /// <param name="share">How much of the sixteenth is added, from 0 to 1.</param>
    public static TimeSpan WithJitter(TimeSpan wait, double share) =>
        GoDuration.From(wait + (wait / 16 * share)).ToTimeout();
}
