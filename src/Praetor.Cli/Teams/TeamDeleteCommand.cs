using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>Deletes the policies and roles of a team, with the tokens of its people: <c>team delete</c>.</summary>
internal sealed class TeamDeleteCommand : TeamCommand
{
    private readonly GoFlag<bool> _apply;

    public TeamDeleteCommand() =>
        _apply = Flags.AddBool("apply", false, "Deletes the objects. Without this flag, the command only lists them.");

    protected override string Usage => "praetor team delete NAME [options]";

    protected override string Description =>
        """
            Deletes the ACL roles and policies of a team, and the tokens that have nothing
            but one of these roles. The team's services keep running with their own
            tokens, and its config entries and keys stay. It requires acl:write.

                $ praetor team delete shop
                $ praetor team delete shop -apply
            """;

    protected override string Failure => "Error deleting the team";

    protected override async Task<int> RunAsync(
        CommandContext context,
        ApiClient client,
        TeamScope team,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var roles = await TeamRoles.ReadAsync(client, team, cancellationToken);
        if (roles.All(static it => it is { Policy: null, Role: null }))
        {
            return CommandOutcome.Unchanged($"the team {team.Name} does not exist.").Print(context);
        }

        var tokens = await client.Acl.Tokens.ListAsync(new(), cancellationToken);
        var kept = tokens.Count(it => team.Owns(it) && team.FindOnlyRole(it) is null);
        foreach (var (what, delete) in ListSteps(client.Acl, team, roles, tokens, cancellationToken))
        {
            await (_apply.Value ? delete() : Task.CompletedTask);
            context.Output.WriteLine($"{(_apply.Value ? "Deleted" : "Would delete")} the {Columns.Printable(what)}");
        }

        context.Output.WriteLine(
            $"The services, config entries, keys and binding rules stay, and so do the tokens of services ({kept})."
        );
        context.Error.Write(_apply.Value ? "" : "Nothing was changed. To delete these objects, pass -apply.\n");
        return ExitCodes.Success;
    }

    /// <summary>The tokens come first, because a repeated command finds them only while their roles exist.</summary>
    private static List<(string What, Func<Task> Delete)> ListSteps(
        RestClient.Acl.AclApi acl,
        TeamScope team,
        List<TeamRole> roles,
        IReadOnlyList<AclToken> tokens,
        CancellationToken cancellationToken
    )
    {
        List<(string, Func<Task>)> steps = [];
        var ofPeople = tokens.Where(it =>
            team.FindOnlyRole(it) is not null && it.AccessorID != ReservedAclIds.AnonymousAccessor
        );
        foreach (var token in ofPeople.OrderBy(it => (team.Owns(it), it.CreateIndex)))
        {
            steps.Add(
                (
                    $"token {token.AccessorID} {GoQuote.Quote(token.Description)}",
                    () => acl.Tokens.DeleteAsync(token.AccessorID, cancellationToken)
                )
            );
        }

        foreach (var (_, policy, role) in Enumerable.Reverse(roles))
        {
            if (role is not null)
            {
                steps.Add(($"role {role.Name}", () => acl.Roles.DeleteAsync(role.ID, cancellationToken)));
            }

            if (policy is not null)
            {
                steps.Add(($"policy {policy.Name}", () => acl.Policies.DeleteAsync(policy.ID, cancellationToken)));
            }
        }

        return steps;
    }
}
