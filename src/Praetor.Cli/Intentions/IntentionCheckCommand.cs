using Praetor.Cli.Running;

namespace Praetor.Cli.Intentions;

/// <summary>Says whether one service may connect to another: <c>intention check</c>.</summary>
internal sealed class IntentionCheckCommand : ApiCommand
{
    // The exit code 1 means that the connection is denied.
    private const int Undecided = 2;

    public IntentionCheckCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition) { }

    private protected override int FlagErrorExitCode => Undecided;

    protected override string Usage => "praetor intention check [options] SRC DST";

    protected override string Description =>
        """
            Checks whether the intentions allow the service SRC to connect to the service
            DST. The exit code is 0 if the connection is allowed, 1 if it is denied, and 2
            after an error.

                $ praetor intention check web db
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var source, var destination])
        {
            Fail(context, "Error: command requires exactly two arguments: src and dst");
            return Undecided;
        }

        var exitCode = Undecided;
        await RequestAsync(
            context,
            "Error checking the connection",
            async client =>
            {
                var isAllowed = await client.Intentions.CheckAsync(source, destination, Reading, cancellationToken);
                context.Output.WriteLine(isAllowed ? "Allowed" : "Denied");
                return exitCode = isAllowed ? ExitCodes.Success : ExitCodes.Failure;
            }
        );
        return exitCode;
    }
}
