using Praetor.Cli.Running;

namespace Praetor.Cli.Intentions;

/// <summary>Deletes one intention: <c>intention delete</c>.</summary>
internal sealed class IntentionDeleteCommand : ApiCommand
{
    public IntentionDeleteCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition) { }

    protected override string Usage => "praetor intention delete [options] SRC DST | ID";

    protected override string Description =>
        """
            Deletes an intention. Pass its source and destination, or its ID.

                $ praetor intention delete web db
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments.Count is not (1 or 2)
            ? Fail(context, "command requires exactly 1 or 2 arguments")
            : await RequestAsync(
                context,
                "Error deleting the intention",
                async client =>
                {
                    await (
                        arguments is [var source, var destination]
                            ? client.Intentions.DeleteAsync(source, destination, cancellationToken)
                            : client.Intentions.DeleteAsync(arguments[0], cancellationToken)
                    );
                    context.Output.WriteLine("Intention deleted.");
                    return ExitCodes.Success;
                }
            );
}
