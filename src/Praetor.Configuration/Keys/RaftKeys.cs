using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys for the Raft log and its snapshots.</summary>
internal static class RaftKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<RaftConfig>]
    public static readonly ConfigKey<int> Protocol = Keys.Integer(
            "raft_protocol",
            3,
            "The version of the Raft protocol. Only version 3 is supported."
        )
        .Flag("raft-protocol");

    [Setting<RaftConfig>]
    public static readonly ConfigKey<int> SnapshotThreshold = Keys.Integer(
            "raft_snapshot_threshold",
            16384,
            "The number of new Raft log entries after which a server takes a snapshot."
        )
        .Reloads()
        .ServerOnly()
        .DefaultsUnlessPositive()
        .HasEffect();

    [Setting<RaftConfig>]
    public static readonly ConfigKey<GoDuration> SnapshotInterval = Keys.Duration(
            "raft_snapshot_interval",
            "30s",
            "How often a server checks whether it has reached raft_snapshot_threshold."
        )
        .Reloads()
        .ServerOnly()
        .DefaultsUnlessPositive()
        .SetsTimer()
        .HasEffect();

    [Setting<RaftConfig>]
    public static readonly ConfigKey<int> TrailingLogs = Keys.Integer(
            "raft_trailing_logs",
            10240,
            "The number of Raft log entries that a server keeps after a snapshot, so that a slow follower can "
                + "catch up without the snapshot."
        )
        .Reloads()
        .ServerOnly()
        .DefaultsUnlessPositive()
        .HasEffect();

    public static readonly ConfigKey<bool> PreVoteDisabled = Keys.Bool(
        "raft_prevote_disabled",
        false,
        "Ignored. You cannot disable Raft's pre-vote in Praetor."
    );

    [Setting<RaftConfig>]
    public static readonly ConfigKey<string> LogStoreBackend = Keys.Text(
        "raft_logstore.backend",
        "default",
        "Accepts default, boltdb or wal. Praetor always uses its own log format."
    );

    [Setting<RaftConfig>]
    public static readonly ConfigKey<bool> DisableLogCache = Keys.Bool(
            "raft_logstore.disable_log_cache",
            false,
            "Disables the memory cache of committed Raft log entries. The leader then reads from disk to serve a "
                + "slow follower."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> VerificationEnabled = Keys.Bool(
            "raft_logstore.verification.enabled",
            false,
            "Makes the servers compare checksums of their Raft logs regularly, to detect corruption."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<GoDuration> VerificationInterval = Keys.Duration(
            "raft_logstore.verification.interval",
            "0s",
            "The time between checksum comparisons, from 1s to 24h. 0 means 1m."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<bool> NoFreelistSync = Keys.Bool(
        "raft_logstore.boltdb.no_freelist_sync",
        false,
        "Ignored. Praetor does not use BoltDB."
    );

    [Setting<RaftConfig>]
    public static readonly ConfigKey<int> SegmentSizeMegabytes = Keys.Integer(
            "raft_logstore.wal.segment_size_mb",
            16,
            "The size of each Raft log segment file, in MiB. At startup, a server reads one segment at a time "
                + "into memory."
        )
        .ServerOnly()
        .Explain("The range is from 1 to 1024.")
        .HasEffect();

    public static KeyGroup Group => Keys;
}
