using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;

namespace Praetor.Http.Acl;

/// <summary><c>/v1/acl/role</c> and <c>/v1/acl/roles</c>.</summary>
internal sealed class RoleEndpoints(ApiSettings settings, ApiAgent agent)
{
    private readonly AclRequests _requests = new(settings, agent);

    public IEnumerable<Route> Routes =>
        [
            AclRoute.Create(agent, "/v1/acl/roles", ["GET"], ListAsync),
            AclRoute.Writing(agent, "/v1/acl/role", ["PUT"], exchange => SetAsync(exchange, "")),
            AclRoute.Writing(agent, "/v1/acl/role/", ["GET", "PUT", "DELETE"], ByIdAsync),
            AclRoute.Create(agent, "/v1/acl/role/name/", ["GET"], ByNameAsync),
        ];

    private ValueTask ListAsync(ApiExchange exchange) =>
        _requests.ReadAsync(
            exchange,
            AclMethods.RoleList,
            new AclRoleListRequest { Policy = exchange.Query.Get("policy") },
            reply => exchange.RespondWithJsonListAsync(reply.Roles ?? [])
        );

    private ValueTask ByIdAsync(ApiExchange exchange) =>
        (exchange.Method, exchange.PathRestText()) switch
        {
            ("PUT", var id) => SetAsync(exchange, id),
            (_, "") => exchange.RespondBadRequestAsync("Missing role ID"),
            ("DELETE", var id) => _requests.DeleteAsync(
                exchange,
                AclMethods.RoleDelete,
                new AclRoleDeleteRequest { RoleID = id },
                "role"
            ),
            (_, var id) => ReadAsync(exchange, new AclRoleReadRequest { RoleID = id }),
        };

    private ValueTask ByNameAsync(ApiExchange exchange) =>
        exchange.PathRestText() is { Length: > 0 } name
            ? ReadAsync(exchange, new AclRoleReadRequest { RoleName = name })
            : exchange.RespondBadRequestAsync("Missing role Name");

    private ValueTask ReadAsync(ApiExchange exchange, AclRoleReadRequest request) =>
        _requests.ReadOneAsync(exchange, AclMethods.RoleRead, request, "role", static reply => reply.Role);

    private ValueTask SetAsync(ApiExchange exchange, string id) =>
        _requests.WriteAsync(
            exchange,
            AclMethods.RoleSet,
            "Role",
            role => new AclRoleSetRequest { Role = role with { ID = id } },
            role => role.ID.Length > 0 && role.ID != id ? "Role ID in URL and payload do not match" : null
        );
}
