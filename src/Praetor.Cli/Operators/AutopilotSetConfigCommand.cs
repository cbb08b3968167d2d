using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Operations;

namespace Praetor.Cli.Operators;

/// <summary>Changes the configuration of autopilot: <c>operator autopilot set-config</c>.</summary>
internal sealed class AutopilotSetConfigCommand : ApiCommand
{
    private readonly GoFlag<bool> _cleanupDeadServers;
    private readonly GoFlag<GoDuration> _lastContactThreshold;
    private readonly GoFlag<ulong> _maxTrailingLogs;
    private readonly GoFlag<ulong> _minQuorum;
    private readonly GoFlag<GoDuration> _serverStabilizationTime;
    private readonly GoFlag<string> _redundancyZoneTag;
    private readonly GoFlag<bool> _disableUpgradeMigration;
    private readonly GoFlag<string> _upgradeVersionTag;

    public AutopilotSetConfigCommand()
        : base(HttpFlagKinds.Server)
    {
        const string Enterprise = "Has no effect. This is a feature of Consul Enterprise.";
        _cleanupDeadServers = Flags.AddBool(
            "cleanup-dead-servers",
            false,
            "Whether servers that failed are removed.",
            FlagWords.Strconv
        );
        _disableUpgradeMigration = Flags.AddBool("disable-upgrade-migration", false, Enterprise, FlagWords.Strconv);
        _lastContactThreshold = Flags.AddDuration(
            "last-contact-threshold",
            GoDuration.Zero,
            "A server is unhealthy if it has had no contact with the leader for longer than this duration.",
            FlagWords.Strconv
        );
        _maxTrailingLogs = Flags.AddUnsigned(
            "max-trailing-logs",
            0,
            "A server is unhealthy if it is more than this number of Raft log entries behind the leader.",
            FlagWords.Strconv
        );
        _minQuorum = Flags.AddUnsigned(
            "min-quorum",
            0,
            "Autopilot does not remove a failed server if fewer than this number of voting servers would remain.",
            FlagWords.Strconv
        );
        _redundancyZoneTag = Flags.AddString("redundancy-zone-tag", "", Enterprise);
        _serverStabilizationTime = Flags.AddDuration(
            "server-stabilization-time",
            GoDuration.Zero,
            "How long a new server must be healthy before it votes.",
            FlagWords.Strconv
        );
        _upgradeVersionTag = Flags.AddString("upgrade-version-tag", "", Enterprise);
    }

    protected override string Usage => "praetor operator autopilot set-config [options]";

    protected override string Description =>
        """
            Updates the autopilot configuration. Settings that you do not pass keep their
            values.

                $ praetor operator autopilot set-config -min-quorum 3
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error setting Autopilot configuration",
            async client =>
            {
                var config = await client.Operator.AutopilotConfigAsync(Reading, cancellationToken);
                if (!await client.Operator.CompareAndSetAutopilotConfigAsync(Changed(config), cancellationToken))
                {
                    return Fail(context, "Configuration could not be atomically updated, please try again");
                }

                context.Output.WriteLine("Configuration updated!");
                return ExitCodes.Success;
            }
        );

    private AutopilotConfig Changed(AutopilotConfig config) =>
        config with
        {
            CleanupDeadServers = Or(_cleanupDeadServers, config.CleanupDeadServers),
            LastContactThreshold = Or(_lastContactThreshold, config.LastContactThreshold),
            MaxTrailingLogs = Or(_maxTrailingLogs, config.MaxTrailingLogs),
            MinQuorum = Or(_minQuorum, config.MinQuorum),
            ServerStabilizationTime = Or(_serverStabilizationTime, config.ServerStabilizationTime),
            RedundancyZoneTag = Or(_redundancyZoneTag, config.RedundancyZoneTag),
            DisableUpgradeMigration = Or(_disableUpgradeMigration, config.DisableUpgradeMigration),
            UpgradeVersionTag = Or(_upgradeVersionTag, config.UpgradeVersionTag),
        };

    private static T Or<T>(GoFlag<T> flag, T present) => flag.IsSet ? flag.Value : present;
}
