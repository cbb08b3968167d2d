using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Acl;
using Praetor.Model.Json;

namespace Praetor.Http.Acl;

/// <summary>What a token may do (<c>/v1/internal/acl/authorize</c>), and why (<c>/v1/acl/explain</c>, which Consul does not have).</summary>
internal sealed class AuthorizationEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            AclRoute.Of(agent, "/v1/internal/acl/authorize", ["POST"], AuthorizeAsync),
            AclRoute.Of(agent, "/v1/acl/explain", ["GET"], ExplainAsync),
        ];

    private async ValueTask AuthorizeAsync(ApiExchange exchange)
    {
        if (await QuestionsAsync(exchange) is not { } questions)
        {
            return;
        }

        var request = new AclAuthorizeRequest
        {
            Datacenter = DatacenterOf(exchange),
            Token = exchange.Token,
            AllowStale = true,
            Requests = questions,
        };
        // The agent's own rights where it has them: they include its recovery token, and need no server while they are cached.
        var result =
            request.Datacenter == agent.Datacenter
                ? (await agent.Tokens.ResolveAsync(request.Token, exchange.Aborted)).Match(
                    rights => rights.Answer(questions),
                    refusal => refusal
                )
                : await agent.Server.CallAsync(AclMethods.Authorize, request, exchange.Aborted);
        await (
            result.TryGet(out var answers, out var error) ? exchange.AnswerJsonListAsync(answers)
            : Authorizer.DenyAll.Answer(questions).Error is { } malformed
                ? exchange.AnswerBadRequestAsync(malformed.Text)
            : exchange.AnswerErrorAsync(error)
        );
    }

    private static async ValueTask<IReadOnlyList<AclAuthorizationRequest>?> QuestionsAsync(ApiExchange exchange)
    {
        var body = await exchange.ReadBodyAsync(SizeLimits.Requests.LoginBodyBytes);
        if (body.Bytes is null)
        {
            await exchange.AnswerTooLargeAsync(body, SizeLimits.Requests.LoginBodyBytes);
            return null;
        }

        try
        {
            return GoJson.DecodeList<AclAuthorizationRequest>(body.Bytes, "[]structs.ACLAuthorizationRequest") ?? [];
        }
        catch (JsonFormatException bad)
        {
            await exchange.AnswerBadRequestAsync($"Failed to decode request body: {bad.Message}");
            return null;
        }
    }

    private async ValueTask ExplainAsync(ApiExchange exchange)
    {
        var question = new AclAuthorizationRequest
        {
            Resource = exchange.Query.Get("resource"),
            Access = exchange.Query.Get("access"),
        };
        if (!AuthorizationQuestions.Parse(question).TryGet(out var asked, out var error))
        {
            await exchange.AnswerBadRequestAsync($"{error.Text}. {AclNames.Choices}");
            return;
        }

        var accessor = exchange.Query.Get("accessor");
        var result = await (
            accessor.Length > 0 ? RemoteRights.OfAccessorAsync(exchange, agent, accessor)
            : DatacenterOf(exchange) != agent.Datacenter ? RemoteRights.OfCallerAsync(exchange, agent)
            : agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted)
        );
        await (
            result.TryGet(out var rights, out error)
                ? exchange.AnswerJsonAsync(rights.Explain(asked.Resource, asked.Access, exchange.Query.Get("name")))
                : exchange.AnswerErrorAsync(error)
        );
    }

    private string DatacenterOf(ApiExchange exchange) => ReadOptions.DatacenterOf(exchange.Query, agent.Datacenter);
}
