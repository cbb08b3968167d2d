using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>Creates the policies and roles of a team: <c>team create</c>.</summary>
internal sealed class TeamCreateCommand : TeamCommand
{
    private readonly GoFlag<bool> _adopt;

    public TeamCreateCommand() =>
        _adopt = Flags.AddBool(
            "adopt",
            false,
            "Gives the team the services, config entries, keys and tokens that already exist in its scope."
        );

    protected override string Usage => "praetor team create NAME [options]";

    protected override string Description =>
        """
            Gives a team the service NAME, the services NAME-*, their config entries and
            intentions, the KV prefix NAME/, and its own sessions. The name can have only
            lowercase letters and digits.

            The command creates the ACL roles team-NAME-reader, team-NAME-member and
            team-NAME-admin, each with a policy of the same name. It keeps those that
            exist, so you can repeat it. It requires acl:write, and the permission to read
            all services, all nodes and the team's keys.

                $ praetor team create shop
                $ praetor team create shop -adopt
            """;

    protected override string Failure => "Error creating the team";

    protected override async Task<int> RunAsync(
        CommandContext context,
        ApiClient client,
        TeamScope team,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var roles = await TeamRoles.ReadAsync(client, team, cancellationToken);
        if (TeamRoles.AreComplete(roles))
        {
            return CommandOutcome.Unchanged($"the team {team.Name} exists.").Print(context);
        }

        var existing = await TeamInventory.ReadAsync(client, team, cancellationToken);
        if (existing.Gateways.Count > 0)
        {
            return Fail(
                context,
                $"The team {team.Name} would own a gateway, which carries the traffic of other teams: "
                    + $"{Columns.Printable(string.Join(", ", existing.Gateways))}. Choose another name. Nothing was changed."
            );
        }

        var list = string.Concat(existing.Objects.Select(static it => $"  {Columns.Printable(it)}\n"));
        if (list.Length > 0 && !_adopt.Value)
        {
            return Fail(
                context,
                $"The team {team.Name} would take over these objects:\n{list}"
                    + "To give them to the team, pass -adopt. Nothing was changed."
            );
        }

        await TeamRoles.CompleteAsync(client, team, roles, cancellationToken);
        context.Output.Write(list.Length > 0 ? $"The team has taken over these objects:\n{list}" : "");
        return CommandOutcome
            .Changed(
                $"Created the team {team.Name}. It owns the services {team.Name} and {team.Name}-*, and the keys under {team.KeyPrefix}.\n"
                    + $"To appoint an administrator, run `praetor acl token create -role-name {team.NameRole(TeamScope.Admin)} -description NAME`."
            )
            .Print(context);
    }
}
