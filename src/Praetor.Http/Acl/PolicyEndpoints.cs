using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;

namespace Praetor.Http.Acl;

/// <summary><c>/v1/acl/policy</c> and <c>/v1/acl/policies</c>.</summary>
internal sealed class PolicyEndpoints(ApiSettings settings, ApiAgent agent)
{
    private readonly AclRequests _requests = new(settings, agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/acl/policies", Scope.Namespace, Common.Blocking, ListAsync),
            new("PUT /v1/acl/policy", Scope.Namespace, "dc", _requests.Guard(exchange => SetAsync(exchange, ""))),
            new("GET PUT DELETE /v1/acl/policy/", Scope.Namespace, Common.Blocking, _requests.Guard(ByIdAsync)),
            new("GET /v1/acl/policy/name/", Scope.Namespace, Common.Blocking, ByNameAsync),
        ];

    private ValueTask ListAsync(ApiExchange exchange) =>
        _requests.ReadAsync(
            exchange,
            AclMethods.PolicyList,
            AclListRequest.Empty,
            reply => exchange.RespondWithJsonListAsync(reply.Policies ?? [])
        );

    private ValueTask ByIdAsync(ApiExchange exchange) =>
        (exchange.Method, exchange.PathRestText()) switch
        {
            ("PUT", var id) => SetAsync(exchange, id),
            (_, "") => exchange.RespondBadRequestAsync("Missing policy ID"),
            ("DELETE", var id) => _requests.DeleteAsync(
                exchange,
                AclMethods.PolicyDelete,
                new AclPolicyDeleteRequest { PolicyID = id },
                "policy"
            ),
            (_, var id) => ReadAsync(exchange, new AclPolicyReadRequest { PolicyID = id }),
        };

    private ValueTask ByNameAsync(ApiExchange exchange) =>
        exchange.PathRestText() is { Length: > 0 } name
            ? ReadAsync(exchange, new AclPolicyReadRequest { PolicyName = name })
            : exchange.RespondBadRequestAsync("Missing policy Name");

    private ValueTask ReadAsync(ApiExchange exchange, AclPolicyReadRequest request) =>
        _requests.ReadOneAsync(exchange, AclMethods.PolicyRead, request, "policy", static reply => reply.Policy);

    private ValueTask SetAsync(ApiExchange exchange, string id)
    {
        var conflict =
            id.Length == 0
                ? "Cannot specify the ID when creating a new policy"
                : "Policy ID in URL and payload do not match";
        return _requests.WriteAsync(
            exchange,
            AclMethods.PolicySet,
            "Policy",
            policy => new AclPolicySetRequest { Policy = policy with { ID = id } },
            policy => policy.ID.Length > 0 && policy.ID != id ? conflict : null
        );
    }
}
