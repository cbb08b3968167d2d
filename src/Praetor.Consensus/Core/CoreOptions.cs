namespace Praetor.Consensus.Core;

/// <summary>
/// The core's options. Only the three times can change; they are as in <see cref="Driver.RaftOptions"/>.
/// </summary>
internal sealed record CoreOptions
{
    public const int KeptEntriesDefault = 4096;
    public const long KeptBytesDefault = 8 << 20;

    public required ServerId LocalId { get; init; }

    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>After this time without an answer, a follower that lacks entries is asked again for its log.</summary>
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// How often a follower that has all entries is asked for its log. A restarted one gives no stale answers until
    /// then.
    /// </summary>
    public TimeSpan IdleProbeInterval { get; init; } = TimeSpan.FromSeconds(1);

    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Over how long the campaigns of servers are spread that notice the end of their leader together. An election
    /// takes some milliseconds, so the second seldom begins during the first.
    /// </summary>
    public TimeSpan CampaignSpread { get; init; } = TimeSpan.FromMilliseconds(100);

    public TimeSpan LeaderLease { get; init; } = TimeSpan.FromMilliseconds(500);

    public TimeSpan DiskStallMax { get; init; } = TimeSpan.FromSeconds(5);

    public int TrailingLogs { get; init; } = 10240;

    public int EntryBytesMax { get; init; } = 64 << 20;

    /// <summary>
    /// A batch is bounded, so that one follower's backlog does not delay the heartbeats of the others.
    /// </summary>
    public int BatchEntriesMax { get; init; } = 64;

    public int BatchBytesMax { get; init; } = 1 << 20;

    /// <summary>
    /// How many entries stay in memory when they are durable and handed over: a follower that is a little behind is
    /// served without the disk. 4096 are a few milliseconds of full load.
    /// </summary>
    public int KeptEntriesMax { get; init; } = KeptEntriesDefault;

    public long KeptBytesMax { get; init; } = KeptBytesDefault;

    /// <summary>
    /// How many uncommitted entries a leader accepts before it answers proposals with Busy: half a second (a lease
    /// without quorum) at 100,000 entries a second, rounded up.
    /// </summary>
    public int UncommittedMax { get; init; } = 65536;
}
