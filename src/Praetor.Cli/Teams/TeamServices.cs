using System.Net;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>The parts of the commands for services and gateways that concern teams.</summary>
internal static class TeamServices
{
    /// <summary>Does the work of <c>services token</c> for the administrator of the service's team.</summary>
    /// <returns>Null if the caller must use the ACL API, because it has <c>acl:write</c> or no team could help.</returns>
    public static async Task<CommandOutcome?> TryCreateTokenAsync(
        ApiClient client,
        NewService service,
        string node,
        bool rotates,
        CancellationToken cancellationToken
    )
    {
        if (
            TeamScope.FindOwner(service.Name) is not { } team
            || await TryAskAsync(client, "write", cancellationToken) is not false
        )
        {
            return null;
        }

        var grant = new TeamGrant
        {
            Service = service.Name,
            ServiceID = service.Id,
            Node = node,
            Rotate = rotates,
        };
        try
        {
            var token = await client.Acl.TeamTokens.CreateAsync(team, grant, cancellationToken);
            return token.Existed
                ? CommandOutcome.Unchanged(
                    $"{service.Id} on {node} already has this ACL token. To get a new one, pass -rotate.",
                    token.SecretID
                )
                : CommandOutcome.Changed(token.SecretID);
        }
        catch (ApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            throw new CommandException(
                $"Error creating the ACL token: {denial.Message}\n"
                    + $"The token of {service.Name} needs acl:write, or the role {team.NameRole(TeamScope.Admin)} of a team."
            );
        }
        catch (ApiException unknown) when (unknown.Status == HttpStatusCode.NotFound)
        {
            // This agent has no teams, and the ACL API names the permission that it needs.
            return null;
        }
    }

    /// <summary>Warns if a team can replace a new gateway's registration. A gateway's own token cannot find that out.</summary>
    public static async Task WarnOfOwnerAsync(
        CommandContext context,
        ApiClient client,
        string gateway,
        CancellationToken cancellationToken
    )
    {
        if (
            TeamScope.FindOwner(gateway) is { } team
            && await client.Acl.IsEnabledAsync(cancellationToken)
            && await TryAskAsync(client, "read", cancellationToken) is true
            && await client.Acl.Roles.FindByNameAsync(team.NameRole(TeamScope.Member), new(), cancellationToken)
                is not null
        )
        {
            context.Error.WriteLine(
                $"Warning: the team {team.Name} owns the name {gateway}, so its members can replace this gateway and "
                    + "receive its traffic. Use another name for a gateway that other teams use."
            );
        }
    }

    /// <summary>Whether the token has this access to ACLs. Null if the agent does not say.</summary>
    private static async Task<bool?> TryAskAsync(ApiClient client, string access, CancellationToken cancellationToken)
    {
        try
        {
            return await client.Acl.AllowsAsync("acl", "", access, cancellationToken);
        }
        catch (ApiException)
        {
            // A reverse proxy may block this endpoint, which an operator's command does not need. The command's next
            // request reports any other cause.
            return null;
        }
    }
}
