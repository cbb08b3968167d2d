using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>One of a team's three roles and the policy of the same name, as far as they exist.</summary>
/// <param name="Kind">A role of <see cref="TeamScope"/>.</param>
internal sealed record TeamRole(string Kind, AclPolicy? Policy, AclRole? Role);

/// <summary>Reads and creates the policies and roles that a team consists of.</summary>
internal static class TeamRoles
{
    /// <summary>Returns the reader, the member and the administrator. Each also has the policies of those before it.</summary>
    /// <exception cref="CommandException">An object has the name of the team's, but is not from this command.</exception>
    public static async Task<List<TeamRole>> ReadAsync(
        ApiClient client,
        TeamScope team,
        CancellationToken cancellationToken
    )
    {
        List<TeamRole> roles = [];
        foreach (var kind in (string[])[TeamScope.Reader, TeamScope.Member, TeamScope.Admin])
        {
            var name = team.NameRole(kind);
            var policy = await client.Acl.Policies.FindByNameAsync(name, new(), cancellationToken);
            var role = await client.Acl.Roles.FindByNameAsync(name, new(), cancellationToken);
            roles.Add(new(kind, policy, role));

            // The description marks the team's objects, because an operator may add rules and policies to them.
            var mark = Describe(team);
            if (
                policy?.Description.StartsWith(mark, StringComparison.Ordinal) == false
                || role?.Description.StartsWith(mark, StringComparison.Ordinal) == false
            )
            {
                throw new CommandException(
                    $"A policy or role named {name} exists, but its description does not begin with \"{mark}\". "
                        + "Rename that object, or restore its description. Nothing was changed."
                );
            }
        }

        return roles;
    }

    public static bool AreComplete(List<TeamRole> roles) =>
        roles
            .Index()
            .All(it =>
                it.Item is { Policy: not null, Role: { } role }
                && !ListMissing(role, roles.Take(it.Index + 1).Select(static it => it.Policy)).Any()
            );

    /// <summary>Creates what is missing, and keeps all that an operator has added.</summary>
    public static async Task CompleteAsync(
        ApiClient client,
        TeamScope team,
        List<TeamRole> roles,
        CancellationToken cancellationToken
    )
    {
        List<AclPolicy> policies = [];
        foreach (var (kind, policy, stored) in roles)
        {
            var name = team.NameRole(kind);
            var wanted = new AclPolicy
            {
                Name = name,
                Description = Describe(team),
                Rules = WriteRules(team, kind),
            };
            policies.Add(policy ?? await client.Acl.Policies.CreateAsync(wanted, cancellationToken));

            var role = stored ?? new AclRole { Name = name, Description = Describe(team) };
            var linked = role with { Policies = [.. role.Policies ?? [], .. ListMissing(role, policies)] };
            if (stored is null)
            {
                await client.Acl.Roles.CreateAsync(linked, cancellationToken);
            }
            else if (ListMissing(role, policies).Any())
            {
                await client.Acl.Roles.UpdateAsync(role.ID, linked, cancellationToken);
            }
        }
    }

    private static IEnumerable<AclLink> ListMissing(AclRole role, IEnumerable<AclPolicy?> policies) =>
        from policy in policies.OfType<AclPolicy>()
        where (role.Policies ?? []).All(link => link.ID != policy.ID)
        select new AclLink { ID = policy.ID };

    private static string Describe(TeamScope team) => $"Team {team.Name}, from `praetor team create`";

    private static string WriteRules(TeamScope team, string kind) =>
        kind switch
        {
            TeamScope.Reader => $$"""
                key_prefix "{{team.KeyPrefix}}" { policy = "list" }
                service_prefix "" { policy = "read" }
                node_prefix "" { policy = "read" }

                """,
            TeamScope.Member => $$"""
                team "{{team.Name}}" { policy = "read" }
                key_prefix "{{team.KeyPrefix}}" { policy = "write" }
                service "{{team.Name}}" {
                  policy     = "write"
                  intentions = "write"
                }
                service_prefix "{{team.Name}}-" {
                  policy     = "write"
                  intentions = "write"
                }

                # For `praetor status`. Without the rule for mesh, operator = "read" would also grant mesh:read.
                agent_prefix "" { policy = "read" }
                operator = "read"
                mesh     = "deny"

                """,
            _ => $$"""
                team "{{team.Name}}" { policy = "write" }

                """,
        };
}
