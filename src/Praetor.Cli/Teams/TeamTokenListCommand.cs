using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>Lists the tokens that belong to a team: <c>team token list</c>.</summary>
internal sealed class TeamTokenListCommand : TeamCommand
{
    private readonly TableFormat _format;

    public TeamTokenListCommand() => _format = new TableFormat(Flags);

    protected override string Usage => "praetor team token list TEAM [options]";

    protected override string Description =>
        """
            Lists the ACL tokens of a team's members, readers and services, without their
            secrets. A token that has any other permission does not belong to the team.
            It requires the role team-TEAM-admin.

                $ praetor team token list shop
            """;

    protected override string Failure => "Error listing the ACL tokens";

    protected override async Task<int> RunAsync(
        CommandContext context,
        ApiClient client,
        TeamScope team,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var tokens = await client.Acl.TeamTokens.ListAsync(team, cancellationToken);
        _format.WriteUntrusted(
            context.Output,
            [
                ["Accessor ID", "Grant", "Created", "Expires", "Description"],
                .. tokens.Select(FormatRow),
            ]
        );
        return ExitCodes.Success;
    }

    private static string[] FormatRow(TeamToken token) =>
        [
            token.AccessorID,
            token.Service.Length > 0 ? $"service {token.Service}" : token.Role,
            FormatTime(token.CreateTime),
            token.ExpirationTime is { IsZero: false } end ? FormatTime(end) : "never",
            token.Description,
        ];

    private static string FormatTime(GoTime time) => new GoTime(time.Seconds, 0, GoTime.Utc).ToString();
}
