using Praetor.Cli.Output;
using Praetor.Cli.Running;

namespace Praetor.Cli.Operators;

/// <summary>Lists the records that prevent a downgrade to Consul 1.16: <c>operator downgrade-check</c>.</summary>
internal sealed class DowngradeCheckCommand : ApiCommand
{
    private const int OnlyUnenforcedRules = 3;

    private readonly TableFormat _format;

    public DowngradeCheckCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor operator downgrade-check [options]";

    protected override string Description =>
        """
            Lists the stored records that would make a Consul 1.16 server exit, or that
            would lose fields on such a server. Change or delete these records before a
            Consul server joins. The command also lists the access rules that Consul would
            not enforce.

            The exit code is 2 if there are such records, 3 if there are only such rules,
            and 1 if the command failed.

                $ praetor operator downgrade-check
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error checking the state",
            async client =>
            {
                var obstacles = await client.Operator.DowngradeObstaclesAsync(Reading, cancellationToken);
                if (obstacles.Count == 0 && !_format.IsJson)
                {
                    context.Output.WriteLine("No stored record prevents a downgrade to Consul 1.16");
                    return ExitCodes.Success;
                }

                _format.Write(
                    context.Output,
                    [
                        ["Kind", "Name", "Uses"],
                        .. obstacles.Select(static it => (string[])[it.Kind, it.Name, it.Uses]),
                    ]
                );
                if (obstacles.Count > 0 && obstacles.All(static it => it.Unenforced))
                {
                    context.Error.WriteLine(
                        "Consul can load the state, but would not enforce these rules. "
                            + "See docs/howto/move-from-consul.md#rules-that-consul-does-not-enforce"
                    );
                    return OnlyUnenforcedRules;
                }

                return obstacles.Count == 0 ? ExitCodes.Success : ExitCodes.FailedRemotely;
            }
        );
}
