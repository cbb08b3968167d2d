using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Operations;

namespace Praetor.Cli.Operators;

/// <summary>Changes the configuration of autopilot: <c>operator autopilot set-config</c>.</summary>
internal sealed class AutopilotSetConfigCommand : AgentAskingCommand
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
        const string Enterprise = "Has no effect: only Consul Enterprise has this.";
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
            "How long a healthy server may be without contact to the leader.",
            FlagWords.Strconv
        );
        _maxTrailingLogs = Flags.AddUnsigned(
            "max-trailing-logs",
            0,
            "How many entries a healthy server may be behind the leader.",
            FlagWords.Strconv
        );
        _minQuorum = Flags.AddUnsigned(
            "min-quorum",
            0,
            "How many voters are left when dead servers are removed.",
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

    protected override string Usage => "consul operator autopilot set-config [options]";

    protected override string Description =>
        "Changes the configuration of autopilot. What no option names stays as it is.";

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        AskAsync(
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
