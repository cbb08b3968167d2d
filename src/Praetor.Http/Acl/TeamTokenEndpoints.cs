using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;

namespace Praetor.Http.Acl;

/// <summary>Serves <c>/v1/praetor/team-tokens</c>, where a team's administrator manages the team's tokens.</summary>
internal sealed class TeamTokenEndpoints(ApiSettings settings, ApiAgent agent)
{
    // The body is read before any permission is checked, and has only a few names.
    private readonly AclRequests _requests = new(settings with { BodySizeMax = LargeBodies.SmallMax }, agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET PUT DELETE /v1/praetor/team-tokens/", Scope.Namespace, Common.Read, ServeAsync)
            {
                ConsulPaths = static _ => ["/v1/acl/tokens", "/v1/acl/token", "/v1/acl/token/"],
            },
        ];

    private ValueTask ServeAsync(ApiExchange exchange) =>
        (exchange.Method, exchange.PathRestText().Split('/')) switch
        {
            ("GET", [{ Length: > 0 } team]) => _requests.ReadAsync(
                exchange,
                AclMethods.TeamTokenList,
                new TeamTokenListRequest { Team = team },
                reply => exchange.RespondWithJsonListAsync(reply.Tokens ?? [])
            ),
            ("PUT", [{ Length: > 0 } team]) => CreateAsync(exchange, team),
            ("DELETE", [var team, { Length: > 0 } accessor]) => _requests.DeleteAsync(
                exchange,
                AclMethods.TeamTokenDelete,
                new TeamTokenDeleteRequest { Team = team, AccessorID = accessor },
                "token"
            ),
            _ => exchange.RespondBadRequestAsync(
                "The path must end with the team's name, or for DELETE with the team's name and an accessor ID"
            ),
        };

    private async ValueTask CreateAsync(ApiExchange exchange, string team)
    {
        if (await _requests.BodyAsync<TeamGrant>(exchange, "Request decoding failed") is not { } grant)
        {
            return;
        }

        var datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter);
        var request = new TeamTokenCreateRequest
        {
            Datacenter = datacenter,
            Token = exchange.Token,
            Team = team,
            Grant = grant,
            InstanceDatacenter = datacenter,
        };
        var result = await agent.Server.CallAsync(AclMethods.TeamTokenCreate, request, exchange.Aborted);
        await (
            result.TryGet(out var token, out var error)
                ? exchange.RespondWithJsonAsync(token)
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
