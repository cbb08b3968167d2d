using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Http.Agent;

/// <summary>Sets the tokens that the agent itself uses: <c>/v1/agent/token/</c>.</summary>
internal sealed class AgentTokenEndpoints(ApiSettings settings, ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    // A secret is a UUID. The limit keeps the file of all tokens small enough to be read at the next start.
    private readonly ApiSettings _limits = settings with { BodySizeMax = 16 * 1024 };

    public IEnumerable<Route> Routes => [new("PUT /v1/agent/token/", Scope.Global, "", SetAsync)];

    private async ValueTask SetAsync(ApiExchange exchange)
    {
        if (!agent.Agent.Config.Acl.Enabled)
        {
            await exchange.RespondWithErrorAsync(
                StatusCodes.Status401Unauthorized,
                new RpcError(RpcErrorCode.AclDisabled, WellKnownErrors.AclDisabled)
            );
            return;
        }

        // The token can be deleted while the body arrives, so it is checked again.
        if (
            !await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Write)
            || await AgentRequests.DecodeBodyAsync<AgentToken>(exchange, _limits) is not { } body
            || !await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Write)
        )
        {
            return;
        }

        var name = exchange.PathRestText();
        if (ParseKind(name) is not { } kind)
        {
            await exchange.RespondWithTextAsync(
                StatusCodes.Status404NotFound,
                $"Token {GoQuote.Quote(name)} is unknown"
            );
            return;
        }

        await (
            await agent.Agent.TokenStore.SetAsync(kind, body.Token, exchange.Aborted) is { } fault
                ? exchange.RespondWithTextAsync(StatusCodes.Status500InternalServerError, fault)
                : exchange.RespondAsync(StatusCodes.Status200OK)
        );
    }

    private static AgentTokenKind? ParseKind(string name) =>
        name switch
        {
            "default" or "acl_token" => AgentTokenKind.Default,
            "agent" or "acl_agent_token" => AgentTokenKind.Agent,
            "agent_recovery" or "agent_master" or "acl_agent_master_token" => AgentTokenKind.AgentRecovery,
            "replication" or "acl_replication_token" => AgentTokenKind.Replication,
            "config_file_service_registration" => AgentTokenKind.ConfigFileRegistration,
            "dns" or "dns_token" => AgentTokenKind.Dns,
            _ => null,
        };
}
