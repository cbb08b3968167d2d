using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>Keys that configuration files may contain, and whose values are always ignored, as in Consul.</summary>
internal static class InternalKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<InternalConfig>]
    public static readonly ConfigKey<double> CoordinateRateTarget = Keys.Fraction(
            "sync_coordinate_rate_target",
            64,
            "The target number of network coordinate updates per second in a datacenter. You cannot change this value."
        )
        .Internal()
        .HasEffect();

    [Setting<InternalConfig>]
    public static readonly ConfigKey<GoDuration> CoordinateIntervalMin = Keys.Duration(
            "sync_coordinate_interval_min",
            "15s",
            "The minimum time between an agent's network coordinate updates. You cannot change this value."
        )
        .Internal()
        .HasEffect();

    [Setting<InternalConfig>]
    public static readonly ConfigKey<int> CoordinateBatchSize = Keys.Integer(
            "consul.coordinate.update_batch_size",
            128,
            "The number of network coordinates in one Raft write. You cannot change this value."
        )
        .Internal()
        .HasEffect();

    [Setting<InternalConfig>]
    public static readonly ConfigKey<int> CoordinateMaxBatches = Keys.Integer(
            "consul.coordinate.update_max_batches",
            5,
            "The maximum number of coordinate batches in one update period. You cannot change this value."
        )
        .Internal()
        .HasEffect();

    [Setting<InternalConfig>]
    public static readonly ConfigKey<GoDuration> CoordinatePeriod = Keys.Duration(
            "consul.coordinate.update_period",
            "5s",
            "The time between Raft writes of network coordinates. You cannot change this value."
        )
        .Internal()
        .InDev("100ms")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> ElectionTimeout = Keys.Duration(
            "consul.raft.election_timeout",
            "1s",
            "Ignored: the election timeout is 1 s times performance.raft_multiplier."
        )
        .Internal()
        .InDev("52ms");

    public static readonly ConfigKey<GoDuration> HeartbeatTimeout = Keys.Duration(
            "consul.raft.heartbeat_timeout",
            "1s",
            "Ignored: the heartbeat timeout is the election timeout, 1 s times performance.raft_multiplier."
        )
        .Internal()
        .InDev("35ms");

    public static readonly ConfigKey<GoDuration> LeaderLeaseTimeout = Keys.Duration(
            "consul.raft.leader_lease_timeout",
            "500ms",
            "Ignored: the leader lease is 500 ms times performance.raft_multiplier."
        )
        .Internal()
        .InDev("20ms");

    public static readonly ConfigKey<GoDuration> ServerHealthInterval = Keys.Duration(
            "consul.server.health_interval",
            "2s",
            "Ignored: autopilot checks the servers every 2 s."
        )
        .Internal()
        .InDev("10ms");

    public static readonly ConfigKey<int> SegmentLimit = Keys.Integer(
            "segment_limit",
            64,
            "The maximum number of network segments. You cannot change this value."
        )
        .Internal();

    public static readonly ConfigKey<int> SegmentNameLimit = Keys.Integer(
            "segment_name_limit",
            64,
            "The maximum length of a network segment's name. You cannot change this value."
        )
        .Internal();

    public static readonly ConfigKey<string> Revision = Keys.Text(
            "revision",
            "",
            "The revision of the executable. You cannot change this value."
        )
        .Internal();

    public static readonly ConfigKey<string> Version = Keys.Text(
            "version",
            "",
            "A part of the executable's version. You cannot change this value."
        )
        .Internal();

    public static readonly ConfigKey<string> VersionPrerelease = Keys.Text(
            "version_prerelease",
            "",
            "A part of the executable's version. You cannot change this value."
        )
        .Internal();

    public static readonly ConfigKey<string> VersionMetadata = Keys.Text(
            "version_metadata",
            "",
            "A part of the executable's version. You cannot change this value."
        )
        .Internal();

    public static readonly ConfigKey<string> BuildDate = Keys.Text(
            "build_date",
            "",
            "The build date of the executable. You cannot change this value."
        )
        .Internal();

    public static KeyGroup Group => Keys;
}
