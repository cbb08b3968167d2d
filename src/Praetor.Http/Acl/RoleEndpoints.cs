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
            new("GET /v1/acl/roles", Scope.Namespace, $"{Common.Blocking} policy", ListAsync),
            new("PUT /v1/acl/role", Scope.Namespace, "dc", _requests.Guard(exchange => SetAsync(exchange, ""))),
            new("GET PUT DELETE /v1/acl/role/", Scope.Namespace, Common.Blocking, _requests.Guard(ByIdAsync)),
            new("GET /v1/acl/role/name/", Scope.Namespace, Common.Blocking, ByNameAsync),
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
