using Praetor.Cli.Running;

namespace Praetor.Cli.Teams;

/// <summary>The entries of the command table below <c>team</c>.</summary>
internal static class TeamCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "team",
                "Gives teams their own services, keys and tokens",
                "Gives teams their own services, KV entries, sessions and ACL tokens. Teams are beta."
            ),
            new("team create", "Creates the ACL roles of a team", () => new TeamCreateCommand()),
            new("team delete", "Deletes the ACL roles of a team", () => new TeamDeleteCommand()),
            group("team token", "Manages the ACL tokens of a team", "Manages the ACL tokens of a team."),
            new("team token create", "Creates a token for a member or a reader", () => new TeamTokenCreateCommand()),
            new("team token delete", "Deletes a token of a team", () => new TeamTokenDeleteCommand()),
            new("team token list", "Lists the tokens of a team", () => new TeamTokenListCommand()),
        ];
}
