using Praetor.Cli.Output;
using Praetor.Cli.Running;

namespace Praetor.Cli.Operators;

/// <summary>Lists what bars the way back to Consul 1.16: <c>operator downgrade-check</c>.</summary>
internal sealed class DowngradeCheckCommand : AgentAskingCommand
{
    private readonly TableFormat _format;

    public DowngradeCheckCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "consul operator downgrade-check [options]";

    protected override string Description =>
        "Lists the records that a server of Consul 1.16 would stop at, or would serve without some of their fields. Change or delete them before "
        + "such a server joins. The exit code is 1 if the command failed, and 2 if there are such records.";

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        AskAsync(
            context,
            "Error checking the state",
            async client =>
            {
                var obstacles = await client.Operator.DowngradeObstaclesAsync(Reading, cancellationToken);
                if (obstacles.Count == 0 && !_format.IsJson)
                {
                    context.Output.WriteLine("Nothing in the state bars the way back to Consul 1.16");
                    return ExitCodes.Success;
                }

                _format.Write(
                    context.Output,
                    [
                        ["Kind", "Name", "Uses"],
                        .. obstacles.Select(static it => (string[])[it.Kind, it.Name, it.Uses]),
                    ]
                );
                return obstacles.Count == 0 ? ExitCodes.Success : ExitCodes.FailedRemotely;
            }
        );
}
