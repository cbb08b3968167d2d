using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;

namespace Praetor.Http.Acl;

/// <summary>Serves the built-in policy templates from the local agent. The client needs <c>acl:read</c>.</summary>
internal sealed class TemplateEndpoints(ApiSettings settings, ApiAgent agent)
{
    private readonly AclRequests _requests = new(settings, agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/acl/templated-policies", Scope.Namespace, "", ForReaders(ListAsync)),
            new("GET /v1/acl/templated-policy/name/", Scope.Namespace, "", ForReaders(ReadAsync)),
            new("POST /v1/acl/templated-policy/preview/", Scope.Namespace, "", ForReaders(PreviewAsync)),
        ];

    private ApiHandler ForReaders(ApiHandler handler) =>
        async exchange =>
        {
            var resolved = await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted);
            if (!resolved.TryGet(out var permissions, out var error))
            {
                await exchange.RespondWithErrorAsync(error);
            }
            else if (permissions.Require(AclResource.Acl, AclAccess.Read) is { } denial)
            {
                await exchange.RespondWithErrorAsync(denial);
            }
            else
            {
                await handler(exchange);
            }
        };

    private static ValueTask ListAsync(ApiExchange exchange) =>
        exchange.RespondWithJsonAsync(
            PolicyTemplate.All,
            static (json, templates) =>
            {
                json.WriteStartObject();
                foreach (var template in templates)
                {
                    json.WritePropertyName(template.Name);
                    Describe(template).WriteJson(json);
                }

                json.WriteEndObject();
            }
        );

    private static ValueTask ReadAsync(ApiExchange exchange)
    {
        var name = exchange.PathRestText();
        return PolicyTemplate.Find(name) is { } template
            ? exchange.RespondWithJsonAsync(Describe(template))
            : RespondUnknownAsync(exchange, $"Invalid templated policy Name: {name}");
    }

    private async ValueTask PreviewAsync(ApiExchange exchange)
    {
        var name = exchange.PathRestText();
        if (PolicyTemplate.Find(name) is not { } template)
        {
            await RespondUnknownAsync(exchange, $"templated policy {GoQuote.Quote(name)} does not exist");
        }
        else if (
            await _requests.BodyAsync(exchange, "Failed to decode request body", AclTemplateVariables.Empty) is
            { } variables
        )
        {
            var policy = new AclTemplatedPolicy { TemplateName = name, TemplateVariables = variables };
            await (
                template.Validate(variables.Name) is { } fault
                    ? exchange.RespondBadRequestAsync(
                        $"validation error for templated policy: {GoQuote.Quote(name)}: {fault}"
                    )
                    : exchange.RespondWithJsonAsync(SyntheticPolicies.Create(policy))
            );
        }
    }

    private static ValueTask RespondUnknownAsync(ApiExchange exchange, string text) =>
        exchange.RespondBadRequestAsync(exchange.PathRestText().Length == 0 ? "Missing templated policy Name" : text);

    private static AclTemplateDescription Describe(PolicyTemplate template) =>
        new()
        {
            TemplateName = template.Name,
            Schema = template.Schema,
            Template = template.Template,
            Description = template.Description,
        };
}
