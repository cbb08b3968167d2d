using Praetor.Cli.Running;

namespace Praetor.Cli.Agents;

/// <summary>Makes an agent reload its configuration: <c>reload</c>.</summary>
internal sealed class ReloadCommand() : ApiCommand(HttpFlagKinds.Client)
{
    protected override string Usage => "praetor reload [options]";

    protected override string Description =>
        """
            Makes the agent reload its configuration. Settings that need a restart keep
            their old values.

                $ praetor reload
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error reloading",
            async client =>
            {
                await client.Agent.ReloadAsync(cancellationToken);
                context.Output.WriteLine("Configuration reload triggered");
                return ExitCodes.Success;
            }
        );
}
