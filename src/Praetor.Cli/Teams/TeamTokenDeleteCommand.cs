using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>Deletes a token that belongs to a team: <c>team token delete</c>.</summary>
internal sealed class TeamTokenDeleteCommand : TeamCommand
{
    protected override string Usage => "praetor team token delete TEAM ACCESSOR_ID [options]";

    protected override string Description =>
        """
            Deletes a token from the list of "team token list". A service that still uses
            the token stops working. It requires the role team-TEAM-admin.

                $ praetor team token delete shop 6a1253d2-1785-24fd-91c2-f8e78c745511
            """;

    protected override string Failure => "Error deleting the ACL token";

    protected override IReadOnlyList<string> Arguments => [.. base.Arguments, "the token's accessor ID"];

    protected override async Task<int> RunAsync(
        CommandContext context,
        ApiClient client,
        TeamScope team,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        await client.Acl.TeamTokens.DeleteAsync(team, arguments[1], cancellationToken);
        return CommandOutcome.Changed($"Deleted the token {arguments[1]}").Print(context);
    }
}
