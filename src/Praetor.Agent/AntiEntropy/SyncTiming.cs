using Praetor.Foundation.Loops;

namespace Praetor.Agent.AntiEntropy;

/// <summary>Computes the delays between anti-entropy syncs, which grow with the cluster size. Pure.</summary>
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
    public static int ComputeScale(int members) =>
        members <= MembersUnscaled ? 1 : (int)Math.Ceiling(Math.Log2(members) - Math.Log2(MembersUnscaled)) + 1;

    /// <summary>The time between two full syncs.</summary>
    public static TimeSpan NextFull(TimeSpan interval, int members, Random random) =>
        interval + interval * ComputeScale(members) * random.NextDouble();

    /// <summary>
    /// The delay before a full sync after an election or after a server joins. It is at most a second in small
    /// datacenters.
    /// </summary>
    public static TimeSpan Soon(int members, Random random) => SoonMax * ComputeScale(members) * random.NextDouble();

    /// <summary>The time between a failure and the next attempt.</summary>
    public static TimeSpan Retry(int members, Random random) =>
        RetryBase + RetryBase * ComputeScale(members) * random.NextDouble();

    /// <summary>
    /// The retry delay while there is no leader. It starts short, because elections are short, and doubles up to a
    /// limit. The hold time of the failed request has already added jitter.
    /// </summary>
    public static TimeSpan RetryWithoutLeader(int attempts, TimeSpan max) =>
        new Backoff(LeaderlessMin, max).After(attempts + 1);
}
