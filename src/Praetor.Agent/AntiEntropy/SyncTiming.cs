using Praetor.Foundation.Loops;

namespace Praetor.Agent.AntiEntropy;

/// <summary>When the agent compares its state with the catalog: the more members, the less often. Pure.</summary>
internal static class SyncTiming
{
    // Up to this many members the intervals are not stretched.
    private const int MembersUnscaled = 128;
    private static readonly TimeSpan SoonMax = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryBase = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan LeaderlessMin = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// The factor by which intervals are stretched: 1, and 1 more for each doubling beyond 128 members.
    /// </summary>
    public static int ScaleOf(int members) =>
        members <= MembersUnscaled ? 1 : (int)Math.Ceiling(Math.Log2(members) - Math.Log2(MembersUnscaled)) + 1;

    /// <summary>The time between two full comparisons.</summary>
    public static TimeSpan NextFull(TimeSpan interval, int members, Random random) =>
        interval + interval * ScaleOf(members) * random.NextDouble();

    /// <summary>
    /// The time between the election of a leader, or the join of a server, and a full comparison: at most a second in
    /// small datacenters.
    /// </summary>
    public static TimeSpan Soon(int members, Random random) => SoonMax * ScaleOf(members) * random.NextDouble();

    /// <summary>The time between a failure and the next attempt.</summary>
    public static TimeSpan Retry(int members, Random random) =>
        RetryBase + RetryBase * ScaleOf(members) * random.NextDouble();

    /// <summary>
    /// The time until the next attempt when there is no leader: short at first, because elections are, then doubled
    /// each time up to a limit. The hold of the failed request has added jitter already.
    /// </summary>
    public static TimeSpan RetryWithoutLeader(int attempts, TimeSpan max) =>
        new Backoff(LeaderlessMin, max).After(attempts + 1);
}
