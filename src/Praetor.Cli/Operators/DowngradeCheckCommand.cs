using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Operators;

/// <summary>Lists the records that prevent a downgrade to Consul: <c>operator downgrade-check</c>.</summary>
internal sealed class DowngradeCheckCommand : ApiCommand
{
    private const int OnlyUnenforcedRules = 3;

    private readonly TableFormat _format;
    private readonly GoFlag<string> _consul;

    public DowngradeCheckCommand()
        : base(HttpFlagKinds.Server)
    {
        _format = new TableFormat(Flags);
        _consul = Flags.AddString(
            "consul",
            "",
            "The Consul release to which you return, such as 1.22.1. The default is 1.16."
        );
    }

    protected override string Usage => "praetor operator downgrade-check [options]";

    protected override string Description =>
        """
            Lists the stored records that would make a server of a Consul release exit, or
            that would lose fields on such a server. Change or delete these records before
            a Consul server joins. The command also lists the access rules that Consul
            would not enforce.

            The exit code is 2 if there are such records, 3 if there are only such rules,
            and 1 if the command failed.

                $ praetor operator downgrade-check -consul=1.22.1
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
                var obstacles = await client.Operator.DowngradeObstaclesAsync(
                    _consul.Value,
                    Reading,
                    cancellationToken
                );
                var release = _consul.Value.Length > 0 ? _consul.Value : "1.16";
                if (obstacles.Count == 0 && !_format.IsJson)
                {
                    context.Output.WriteLine($"No stored record prevents a downgrade to Consul {release}");
                    return ExitCodes.Success;
                }

                _format.Write(
                    context.Output,
                    [
                        ["Kind", "Name", "Uses"],
                        .. obstacles.Select(static it => (string[])[it.Kind, it.Name, it.Uses]),
                    ]
                );
                if (obstacles.Count == 0)
                {
                    return ExitCodes.Success;
                }

                if (obstacles.All(static it => it.Unenforced))
                {
                    context.Error.WriteLine(
                        "Consul can load the state, but would not enforce these rules. "
                            + "See docs/howto/move-from-consul.md#rules-that-consul-does-not-enforce"
                    );
                    return OnlyUnenforcedRules;
                }

                context.Error.WriteLine(
                    $"Change or delete these records before you return to Consul {release}. For a rollback to an "
                        + "older Praetor, use `praetor operator cluster-version -hold` instead of this list."
                );
                return ExitCodes.FailedRemotely;
            }
        );
}
