using System.Globalization;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Operations;

namespace Praetor.Cli.Operators;

/// <summary>Lists the Raft peers: <c>operator raft list-peers</c>.</summary>
internal sealed class RaftListPeersCommand : ApiCommand
{
    private const string Unknown = "-";
    private readonly TableFormat _format;

    public RaftListPeersCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor operator raft list-peers [options]";

    protected override string Description =>
        """
            Lists the Raft peers, and shows how far each server's log is behind the
            leader's. If the cluster has no leader, pass -stale to see the list of one
            server.

                $ praetor operator raft list-peers
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error getting peers: Failed to retrieve raft configuration",
            async client =>
            {
                var configuration = await client.Operator.RaftConfigurationAsync(Reading, cancellationToken);
                _format.Write(context.Output, Table(configuration.Servers ?? []));
                return ExitCodes.Success;
            }
        );

    private static IReadOnlyList<IReadOnlyList<string>> Table(IReadOnlyList<RaftServerEntry> servers)
    {
        var leader = servers.FirstOrDefault(static server => server.Leader);
        return
        [
            ["Node", "ID", "Address", "State", "Voter", "RaftProtocol", "Commit Index", "Trails Leader By"],
            .. servers.Select(server =>
                (string[])
                    [
                        server.Node,
                        server.ID,
                        server.Address,
                        server.Leader ? "leader" : "follower",
                        server.Voter ? "true" : "false",
                        server.ProtocolVersion,
                        server.LastIndex.ToString(CultureInfo.InvariantCulture),
                        leader is null || server.Leader ? Unknown : Trails(server, leader),
                    ]
            ),
        ];
    }

    private static string Trails(RaftServerEntry server, RaftServerEntry leader)
    {
        // The two indexes are read at different times, so the follower may appear to be ahead.
        var entries = leader.LastIndex > server.LastIndex ? leader.LastIndex - server.LastIndex : 0;
        return string.Create(CultureInfo.InvariantCulture, $"{entries} {(entries == 1 ? "commit" : "commits")}");
    }
}
