using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Sessions;

namespace Praetor.Cli.Sessions;

/// <summary>Lists the sessions of a datacenter: <c>session list</c>.</summary>
internal sealed class SessionListCommand : ApiCommand
{
    private readonly TableFormat _format;

    public SessionListCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor session list [options]";

    protected override string Description =>
        """
            Lists the sessions, and the health checks whose failure invalidates each
            session. To see the locks that the sessions hold, run "praetor locks".

                $ praetor session list
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        return await RequestAsync(
            context,
            "Error listing sessions",
            async client =>
            {
                var sessions = (await client.Sessions.ListAsync(Reading, cancellationToken)).Value;
                var rows = sessions.OrderBy(static it => it.Node, StringComparer.Ordinal).Select(FormatRow);
                _format.WriteUntrusted(
                    context.Output,
                    [
                        ["ID", "Name", "Node", "TTL", "Lock Delay", "Behavior", "Checks"],
                        .. rows,
                    ]
                );
                return ExitCodes.Success;
            }
        );
    }

    private static string[] FormatRow(Session session)
    {
        IEnumerable<string> checks =
        [
            .. session.NodeChecks ?? [],
            .. session.ServiceChecks?.Select(static it => it.ID) ?? [],
            .. session.Checks ?? [],
        ];
        return
        [
            session.ID,
            session.Name,
            session.Node,
            session.Ttl,
            session.LockDelay.ToString(),
            session.Behavior,
            string.Join(',', checks.Distinct()),
        ];
    }
}
