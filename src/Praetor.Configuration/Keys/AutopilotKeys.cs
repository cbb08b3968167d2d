using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>
/// The keys under <c>autopilot</c>. They set the initial configuration, which the API can change later.
/// </summary>
internal static class AutopilotKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<AutopilotSeed>]
    public static readonly ConfigKey<bool> CleanupDeadServers = Keys.Bool(
            "autopilot.cleanup_dead_servers",
            true,
            "Makes the leader remove failed servers from the Raft peers automatically."
        )
        .ServerOnly()
        .HasEffect();

    [Setting<AutopilotSeed>]
    public static readonly ConfigKey<GoDuration> LastContactThreshold = Keys.Duration(
            "autopilot.last_contact_threshold",
            "200ms",
            "A server is unhealthy if it has had no contact with the leader for longer than this duration."
        )
        .ServerOnly()
        .AtZero("tolerates no delay")
        .HasEffect();

    [Setting<AutopilotSeed>]
    public static readonly ConfigKey<int> MaxTrailingLogs = Keys.Integer(
            "autopilot.max_trailing_logs",
            250,
            "A server is unhealthy if it is more than this number of Raft log entries behind the leader."
        )
        .ServerOnly()
        .Explain("The minimum is 0.")
        .HasEffect();

    [Setting<AutopilotSeed>]
    public static readonly ConfigKey<ulong> MinQuorum = Keys.Unsigned(
            "autopilot.min_quorum",
            0,
            "Autopilot does not remove a failed server if fewer than this number of voting servers would remain."
        )
        .ServerOnly()
        .Explain("0 means no minimum.")
        .HasEffect();

    [Setting<AutopilotSeed>]
    public static readonly ConfigKey<GoDuration> ServerStabilizationTime = Keys.Duration(
            "autopilot.server_stabilization_time",
            "10s",
            "How long a new server must be healthy before it votes."
        )
        .ServerOnly()
        .AtZero("means no wait")
        .HasEffect();

    public static readonly ConfigKey<bool> DisableUpgradeMigration = Keys.Bool(
            "autopilot.disable_upgrade_migration",
            false,
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> RedundancyZoneTag = Keys.Text(
            "autopilot.redundancy_zone_tag",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static readonly ConfigKey<string> UpgradeVersionTag = Keys.Text(
            "autopilot.upgrade_version_tag",
            "",
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static KeyGroup Group => Keys;
}
