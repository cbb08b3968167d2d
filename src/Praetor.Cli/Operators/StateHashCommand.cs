using System.Globalization;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Operations;

namespace Praetor.Cli.Operators;

/// <summary>Compares the state of all servers: <c>operator state-hash</c>.</summary>
internal sealed class StateHashCommand : ApiCommand
{
    private readonly TableFormat _format;

    public StateHashCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor operator state-hash [options]";

    protected override string Description =>
        """
            Shows a hash of each server's state at the same Raft index. Servers with
            different hashes hold different data.

            The exit code is 1 if the hashes differ or the command failed. It is 2 if the
            hashes match but some servers did not respond.

                $ praetor operator state-hash
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error comparing the servers",
            async client =>
            {
                var comparison = await client.Operator.CompareStatesAsync(cancellationToken);
                var servers = comparison.Servers ?? [];
                var index = comparison.Index.ToString(CultureInfo.InvariantCulture);
                _format.Write(
                    context.Output,
                    [
                        ["Node", "ID", "Address", "Index", "Hash"],
                        .. servers.Select(it =>
                            (string[])[it.Node, it.ID, it.Address, index, it.Hash.Length > 0 ? it.Hash : it.Error]
                        ),
                    ]
                );
                return Evaluate(context, servers);
            }
        );

    /// <summary>
    /// A server that is down is no sign of damage, and servers that differ are: scripts can tell them apart by the exit
    /// code.
    /// </summary>
    private static int Evaluate(CommandContext context, IReadOnlyList<ServerState> servers)
    {
        var responses = servers.ToLookup(it => it.Hash.Length > 0);
        if (responses[true].DistinctBy(it => it.Hash).Count() > 1)
        {
            return Fail(context, "The servers do not all have the same state");
        }

        if (!responses[false].Any())
        {
            return ExitCodes.Success;
        }

        var unknown = string.Join(", ", responses[false].Select(it => $"{it.Node} ({it.Address})"));
        Fail(
            context,
            $"No hash from {unknown}: the state there is unknown. The servers that responded have the same state"
        );
        return ExitCodes.FailedRemotely;
    }
}
