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
            different hashes hold different data. The command then names the tables that
            differ.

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
    /// Differing hashes indicate damage, but an unreachable server does not. The exit code lets scripts tell the two
    /// apart.
    /// </summary>
    private static int Evaluate(CommandContext context, IReadOnlyList<ServerState> servers)
    {
        var responses = servers.ToLookup(it => it.Hash.Length > 0);
        if (responses[true].DistinctBy(it => it.Hash).Count() > 1)
        {
            context.Error.WriteLine("The servers do not all have the same state");
            foreach (var difference in ListDifferences(servers))
            {
                context.Error.WriteLine(Columns.Printable(difference));
            }

            return Fail(context, "For the remedy, see docs/howto/move-from-consul.md#if-the-hashes-differ");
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

    private static IEnumerable<string> ListDifferences(IReadOnlyList<ServerState> servers) =>
        from server in servers
        from hash in server.Tables?.AsEnumerable() ?? []
        group (server.Node, Hash: hash.Value) by hash.Key into table
        let sides = table
            .GroupBy(static it => it.Hash, static it => it.Node)
            .Select(static nodes => $"[{string.Join(", ", nodes)}]")
            .ToList()
        where sides.Count > 1
        select $"The table {table.Key} differs between {string.Join(" and ", sides)}";
}
