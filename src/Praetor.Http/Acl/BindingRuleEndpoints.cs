using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;

namespace Praetor.Http.Acl;

/// <summary><c>/v1/acl/binding-rule</c> and <c>/v1/acl/binding-rules</c>.</summary>
internal sealed class BindingRuleEndpoints(ApiSettings settings, ApiAgent agent)
{
    private const string Kind = "binding rule";

    private readonly AclRequests _requests = new(settings, agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/acl/binding-rules", Scope.Namespace, $"{Common.Blocking} authmethod", ListAsync),
            new("PUT /v1/acl/binding-rule", Scope.Namespace, "dc", _requests.Guard(exchange => SetAsync(exchange, ""))),
            new("GET PUT DELETE /v1/acl/binding-rule/", Scope.Namespace, Common.Blocking, _requests.Guard(ByIdAsync)),
        ];

    private ValueTask ListAsync(ApiExchange exchange) =>
        _requests.ReadAsync(
            exchange,
            AclMethods.BindingRuleList,
            new AclBindingRuleListRequest { AuthMethod = exchange.Query.Get("authmethod") },
            reply => exchange.RespondWithJsonListAsync(reply.BindingRules ?? [])
        );

    private ValueTask ByIdAsync(ApiExchange exchange) =>
        (exchange.Method, exchange.PathRestText()) switch
        {
            ("PUT", var id) => SetAsync(exchange, id),
            (_, "") => exchange.RespondBadRequestAsync("Missing binding rule ID"),
            ("DELETE", var id) => _requests.DeleteAsync(
                exchange,
                AclMethods.BindingRuleDelete,
                new AclBindingRuleDeleteRequest { BindingRuleID = id },
                Kind
            ),
            (_, var id) => _requests.ReadOneAsync(
                exchange,
                AclMethods.BindingRuleRead,
                new AclBindingRuleReadRequest { BindingRuleID = id },
                Kind,
                static reply => reply.BindingRule
            ),
        };

    private ValueTask SetAsync(ApiExchange exchange, string id) =>
        _requests.WriteAsync(
            exchange,
            AclMethods.BindingRuleSet,
            "BindingRule",
            rule => new AclBindingRuleSetRequest { BindingRule = rule with { ID = id } },
            rule => rule.ID.Length > 0 && rule.ID != id ? "BindingRule ID in URL and payload do not match" : null
        );
}
