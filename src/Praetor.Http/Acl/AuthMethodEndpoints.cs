using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;

namespace Praetor.Http.Acl;

/// <summary><c>/v1/acl/auth-method</c> and <c>/v1/acl/auth-methods</c>.</summary>
internal sealed class AuthMethodEndpoints(ApiSettings settings, ApiAgent agent)
{
    private const string Kind = "auth method";

    private readonly AclRequests _requests = new(settings, agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/acl/auth-methods", Scope.Namespace, Common.Blocking, ListAsync),
            new("PUT /v1/acl/auth-method", Scope.Namespace, "dc", _requests.Guard(exchange => SetAsync(exchange, ""))),
            new("GET PUT DELETE /v1/acl/auth-method/", Scope.Namespace, Common.Blocking, _requests.Guard(ByNameAsync)),
        ];

    private ValueTask ListAsync(ApiExchange exchange) =>
        _requests.ReadAsync(
            exchange,
            AclMethods.AuthMethodList,
            new AclListRequest(),
            reply => exchange.RespondWithJsonListAsync(reply.AuthMethods ?? [])
        );

    private ValueTask ByNameAsync(ApiExchange exchange) =>
        (exchange.Method, exchange.PathRestText()) switch
        {
            ("PUT", var name) => SetAsync(exchange, name),
            (_, "") => exchange.RespondBadRequestAsync("Missing auth method name"),
            ("DELETE", var name) => _requests.DeleteAsync(
                exchange,
                AclMethods.AuthMethodDelete,
                new AclAuthMethodDeleteRequest { AuthMethodName = name },
                Kind
            ),
            (_, var name) => _requests.ReadOneAsync(
                exchange,
                AclMethods.AuthMethodRead,
                new AclAuthMethodReadRequest { AuthMethodName = name },
                Kind,
                static reply => reply.AuthMethod
            ),
        };

    private ValueTask SetAsync(ApiExchange exchange, string name) =>
        _requests.WriteAsync(
            exchange,
            AclMethods.AuthMethodSet,
            "AuthMethod",
            method => new AclAuthMethodSetRequest
            {
                AuthMethod = name.Length > 0 ? method with { Name = name } : method,
            },
            method =>
                name.Length > 0 && method.Name.Length > 0 && method.Name != name
                    ? "AuthMethod Name in URL and payload do not match"
                    : null
        );
}
