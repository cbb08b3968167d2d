using System.Globalization;
using Praetor.Cli.Running;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Operators;

/// <summary>Shows the configuration of autopilot: <c>operator autopilot get-config</c>.</summary>
internal sealed class AutopilotGetConfigCommand : ApiCommand
{
    public AutopilotGetConfigCommand()
        : base(HttpFlagKinds.Server) { }

    protected override string Usage => "praetor operator autopilot get-config [options]";

    protected override string Description =>
        """
            Shows the configuration of autopilot.

                $ praetor operator autopilot get-config
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error querying Autopilot configuration",
            async client =>
            {
                var config = await client.Operator.AutopilotConfigAsync(Reading, cancellationToken);
                context.Output.Write(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"""
                        CleanupDeadServers = {Text(config.CleanupDeadServers)}
                        LastContactThreshold = {config.LastContactThreshold}
                        MaxTrailingLogs = {config.MaxTrailingLogs}
                        MinQuorum = {config.MinQuorum}
                        ServerStabilizationTime = {config.ServerStabilizationTime}
                        RedundancyZoneTag = {GoQuote.Quote(config.RedundancyZoneTag)}
                        DisableUpgradeMigration = {Text(config.DisableUpgradeMigration)}
                        UpgradeVersionTag = {GoQuote.Quote(config.UpgradeVersionTag)}

                        """
                    )
                );
                return ExitCodes.Success;
            }
        );

    private static string Text(bool value) => value ? "true" : "false";
}
