using System.Globalization;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Mesh;

namespace Praetor.Cli.Intentions;

/// <summary>Lists all intentions: <c>intention list</c>.</summary>
internal sealed class IntentionListCommand : AgentAskingCommand
{
    public IntentionListCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition) { }

    protected override string Usage => "consul intention list [options]";

    protected override string Description => "Lists the intentions in the order in which they decide.";

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        await AskAsync(
            context,
            "Failed to retrieve the intentions list",
            async client =>
            {
                var intentions = await client.Intentions.ListAsync(Reading, cancellationToken);
                if (intentions.Count == 0)
                {
                    Fail(context, "There are no intentions.");
                    return ExitCodes.Nothing;
                }

                context.Output.Write(
                    Columns.Of([
                        ["ID", "Source", "Action", "Destination", "Precedence"],
                        .. intentions.Select(RowOf),
                    ])
                );
                return ExitCodes.Success;
            }
        );

    private static string[] RowOf(Intention it) =>
        [
            it.ID,
            IntentionText.SourceOf(it),
            it.Action,
            IntentionText.DestinationOf(it),
            it.Precedence.ToString(CultureInfo.InvariantCulture),
        ];
}
