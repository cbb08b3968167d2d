using Praetor.Cli.Kv;
using Praetor.Cli.Output;
using Praetor.Cli.Running;

namespace Praetor.Cli.Locks;

/// <summary>Lists the keys that sessions hold: <c>locks</c>.</summary>
internal sealed class LocksCommand : ApiCommand
{
    private readonly TableFormat _format;

    public LocksCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor locks [options] [PREFIX]";

    protected override string Description =>
        """
            Lists the locked keys and the sessions that hold them. Pass PREFIX to list
            only a part of the KV store. To see a session's name and node, the ACL token
            needs session:read.

                $ praetor locks service/
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(1, arguments);
        return await RequestAsync(
            context,
            "Error listing locks",
            async client =>
            {
                var prefix = arguments is [var given] ? KvText.WithoutSlash(given) : "";
                var entries = (await client.Kv.ListAsync(prefix, Reading, cancellationToken)).Value;
                var sessions = (await client.Sessions.ListAsync(Reading, cancellationToken)).Value.ToDictionary(
                    static it => it.ID
                );
                var rows =
                    from entry in entries
                    where entry.Session.Length > 0
                    let holder = sessions.GetValueOrDefault(entry.Session)
                    select new[] { entry.Key.ToString(), entry.Session, holder?.Name ?? "", holder?.Node ?? "" };
                _format.WriteUntrusted(
                    context.Output,
                    [
                        ["Key", "Session", "Name", "Node"],
                        .. rows,
                    ]
                );
                return ExitCodes.Success;
            }
        );
    }
}
