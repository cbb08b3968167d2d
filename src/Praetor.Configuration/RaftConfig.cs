using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>The settings of the Raft log and its snapshots.</summary>
public sealed record RaftConfig
{
    public static RaftConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Version of the Raft protocol; only 3.</summary>
    public required int Protocol { get; init; }

    /// <summary>How many new log entries make a snapshot due.</summary>
    public required int SnapshotThreshold { get; init; }

    /// <summary>How often to see whether a snapshot is due.</summary>
    public required GoDuration SnapshotInterval { get; init; }

    /// <summary>The number of log entries that a server keeps after it has taken a snapshot.</summary>
    public required int TrailingLogs { get; init; }

    /// <summary>Accepts default, boltdb or wal. Praetor always uses its own log format.</summary>
    public required string LogStoreBackend { get; init; }

    /// <summary>Keep no committed entries in memory: a follower that lags is served from the disk.</summary>
    public required bool DisableLogCache { get; init; }

    /// <summary>The size of each log segment file, in MiB.</summary>
    public required int SegmentSizeMegabytes { get; init; }

    /// <summary>The pause between two comparisons of the servers' logs; null for no comparisons.</summary>
    public required TimeSpan? VerificationInterval { get; init; }

    internal static RaftConfig Read(ConfigReader read) =>
        new()
        {
            Protocol = read.Get(RaftKeys.Protocol),
            SnapshotThreshold = read.Get(RaftKeys.SnapshotThreshold),
            SnapshotInterval = read.Get(RaftKeys.SnapshotInterval),
            TrailingLogs = read.Get(RaftKeys.TrailingLogs),
            LogStoreBackend = read.Get(RaftKeys.LogStoreBackend),
            DisableLogCache = read.Get(RaftKeys.DisableLogCache),
            SegmentSizeMegabytes = read.Get(RaftKeys.SegmentSizeMegabytes),
            VerificationInterval = read.Get(RaftKeys.VerificationEnabled)
                ? Bounded(read.Get(RaftKeys.VerificationInterval).ToTimeSpan())
                : null,
        };

    private static TimeSpan Bounded(TimeSpan interval) =>
        interval <= TimeSpan.Zero
            ? TimeSpan.FromMinutes(1)
            : TimeSpan.FromSeconds(Math.Clamp(interval.TotalSeconds, 1, TimeSpan.SecondsPerDay));
}
