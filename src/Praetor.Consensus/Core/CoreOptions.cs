namespace Praetor.Consensus.Core;

/// <summary>
/// The core's options. Only the heartbeat interval, the election timeout and the leader lease can change at runtime.
/// See <see cref="Driver.RaftOptions"/>.
/// </summary>
internal sealed record CoreOptions
{
    public const int KeptEntriesDefault = 4096;
    public const long KeptBytesDefault = 8 << 20;

    public required ServerId LocalId { get; init; }

    /// <inheritdoc cref="Driver.RaftOptions.WaitsForLeader"/>
    public bool WaitsForLeader { get; init; }

    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>How long the leader waits before it probes a follower that lacks entries again.</summary>
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// How often the leader probes a follower that has all entries. A restarted follower serves no stale reads until it
    /// has been probed.
    /// </summary>
    public TimeSpan IdleProbeInterval { get; init; } = TimeSpan.FromSeconds(1);

    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The maximum random delay of an election when all servers notice together that the leader has exited. An election
    /// takes a few milliseconds, so two elections rarely overlap.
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
    /// How many entries stay cached after they are durable and passed to the state machine. The cache serves slightly
    /// lagging followers without disk reads. 4096 entries are a few milliseconds of full load.
    /// </summary>
    public int KeptEntriesMax { get; init; } = KeptEntriesDefault;

    public long KeptBytesMax { get; init; } = KeptBytesDefault;

    /// <summary>
    /// How many uncommitted entries a leader accepts before it rejects proposals with Busy: half a second (a lease
    /// without quorum) at 100,000 entries a second, rounded up.
    /// </summary>
    public int UncommittedMax { get; init; } = 65536;
}
