namespace Praetor.Consensus.Driver;

/// <summary>The configuration of a node. Durations are measured on the injected clock.</summary>
public sealed record RaftOptions
{
    public required ServerId LocalId { get; init; }

    /// <summary>Where the other servers reach this one, host:port.</summary>
    public required string LocalAddress { get; init; }

    /// <summary>
    /// Whether a server that starts as the only voter first waits for an election timeout. Its disk may be from before
    /// the cluster grew, and the real leader then needs that time to reach it. Otherwise the server elects itself at once.
    /// <see cref="RaftNode.StopWaitingForLeader"/> ends the wait early.
    /// </summary>
    public bool WaitsForLeader { get; init; }

    /// <summary>The highest cluster version that this server supports. Its Raft messages announce the version.</summary>
    public int ClusterVersionMax { get; init; } = 1;

    /// <summary>The Raft directory, relative to the disk's root.</summary>
    public string DirectoryPath { get; init; } = "raft";

    /// <summary>How often a leader sends a heartbeat to each follower.</summary>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// A follower that has not heard from a leader for a random time between this and twice this asks for votes.
    /// </summary>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// A leader steps down when a majority has not responded for this long. It must be less than the election timeout.
    /// </summary>
    public TimeSpan LeaderLease { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// If a disk write takes this long, the server logs a warning. A leader also steps down, unless it is the only
    /// voter.
    /// </summary>
    public TimeSpan DiskStallMax { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How often the node checks whether a snapshot is due.</summary>
    public TimeSpan SnapshotInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>A snapshot is due when this many entries were applied since the last.</summary>
    public int SnapshotThreshold { get; init; } = 16384;

    /// <summary>How many entries that a snapshot covers stay in the log, for lagging followers.</summary>
    public int TrailingLogs { get; init; } = 10240;

    /// <summary>How many snapshots are kept on disk.</summary>
    public int SnapshotsRetained { get; init; } = 2;

    /// <summary>
    /// The maximum size of an entry. Consul's largest commands have a few MiB, so 64 MiB leaves ample room.
    /// </summary>
    public int EntryBytesMax { get; init; } = 64 << 20;

    /// <summary>The memory for log entries: those that are not yet stored and applied, and the cache.</summary>
    public long MemoryBytes { get; init; } = 64 << 20;

    /// <summary>A new log segment is begun when the last has reached this size.</summary>
    public int SegmentBytes { get; init; } = 16 << 20;

    /// <summary>
    /// Whether the newest committed entries stay in memory. If not, a follower that lags is served from the disk.
    /// </summary>
    public bool CachesLog { get; init; } = true;
}
