using System.Globalization;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Mesh;

namespace Praetor.Cli.Intentions;

/// <summary>Lists all intentions: <c>intention list</c>.</summary>
internal sealed class IntentionListCommand : ApiCommand
{
    private readonly TableFormat _format;

    public IntentionListCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition) =>
        _format = new TableFormat(Flags);

    protected override string Usage => "praetor intention list [options]";

    protected override string Description =>
        """
            Lists all intentions, starting with the highest precedence.

                $ praetor intention list
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        await RequestAsync(
            context,
            "Failed to retrieve the intentions list",
            async client =>
            {
                var intentions = await client.Intentions.ListAsync(Reading, cancellationToken);
                if (intentions.Count == 0 && !_format.IsJson)
                {
                    Fail(context, "There are no intentions.");
                    return ExitCodes.Nothing;
                }

                _format.Write(
                    context.Output,
                    [
                        ["ID", "Source", "Action", "Destination", "Precedence"],
                        .. intentions.Select(FormatRow),
                    ]
                );
                return intentions.Count == 0 ? ExitCodes.Nothing : ExitCodes.Success;
            }
        );

    private static string[] FormatRow(Intention it) =>
        [
            it.ID,
            IntentionText.FormatSource(it),
            it.Action,
            IntentionText.FormatDestination(it),
            it.Precedence.ToString(CultureInfo.InvariantCulture),
        ];
}
