using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Agent.Diagnosis;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Diagnosis;

/// <summary>
/// What is wrong with this agent and its servers: <c>/v1/praetor/status</c>, which Consul does not have.
/// </summary>
internal sealed class ClusterStatusEndpoints(ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/status", Scope.Namespace, "format", ReadAsync)
            {
                Admission = Admission.Exempt,
                ConsulPaths = static _ =>
                    [
                        "/v1/agent/members",
                        "/v1/health/state/",
                        "/v1/operator/autopilot/health",
                        "/v1/operator/raft/configuration",
                    ],
            },
        ];

    // Requires agent:read, which the agent recovery token has. Only that token works when no server responds.
    private async ValueTask ReadAsync(ApiExchange exchange)
    {
        if (
            !await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Read)
            || await _permissions.ResolveAsync(exchange) is not { } permissions
        )
        {
            return;
        }

        var result = await agent.Process.SurveyAsync(exchange.Token, permissions, exchange.Aborted);
        if (!result.TryGet(out var status, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
        }
        else if (exchange.Query.Get("format") == "prometheus")
        {
            var text = await MetricSurvey.RunAsync(agent.Agent, status, exchange.Token, exchange.Aborted);
            await exchange.RespondWithTextAsync(StatusCodes.Status200OK, text, AgentMetricsEndpoints.PrometheusType);
        }
        else
        {
            await exchange.RespondWithJsonAsync(status);
        }
    }
}
