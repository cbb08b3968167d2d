namespace Praetor.Consensus.Driver;

/// <summary>The configuration of a node. Times are of the injected clock.</summary>
public sealed record RaftOptions
{
    public required ServerId LocalId { get; init; }

    /// <summary>Where the other servers reach this one, host:port.</summary>
    public required string LocalAddress { get; init; }

    /// <summary>
    /// The configuration to found a group with, if the disk holds no state at all; null to wait for being added to one.
    /// A group of this server alone elects itself at once.
    /// </summary>
    public ServerConfiguration? BootstrapConfiguration { get; init; }

    /// <summary>The folder on the disk seam.</summary>
    public string Folder { get; init; } = "raft";

    /// <summary>How often a leader sends a heartbeat to each follower.</summary>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// A follower that has not heard from a leader for a random time between this and twice this asks for votes.
    /// </summary>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// A leader steps down when a majority has not answered it for this long. Below the election timeout.
    /// </summary>
    public TimeSpan LeaderLease { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// When the disk has not completed a write for this long, it is logged, and the leader of a group of several steps
    /// down.
    /// </summary>
    public TimeSpan DiskStallMax { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How often the need for a snapshot is looked at.</summary>
    public TimeSpan SnapshotInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>A snapshot is due when this many entries were applied since the last.</summary>
    public int SnapshotThreshold { get; init; } = 16384;

    /// <summary>How many entries stay in the log behind a snapshot, for followers that lag.</summary>
    public int TrailingLogs { get; init; } = 10240;

    /// <summary>How many snapshots are kept on disk.</summary>
    public int SnapshotsRetained { get; init; } = 2;

    /// <summary>
    /// No entry is larger. Consul's largest commands are some MiB; 64 leave room and bound what one can cost.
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
