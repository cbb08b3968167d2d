using Praetor.Acl.Authorizer;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.AgentCommands;

namespace Praetor.Http.AgentCommands;

/// <summary>
/// Serves <c>/v1/praetor/agent-command</c>, which sends any agent a command to change its registrations. Consul does
/// not have this endpoint.
/// </summary>
internal sealed class AgentCommandEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new(
                "PUT /v1/praetor/agent-command",
                Scope.Namespace,
                "dc",
                LargeBodies.Guard(agent, SubmitAsync, AclAccess.Write, AclResource.Node, AclResource.Service)
            )
            {
                ConsulPaths = static _ => ["/v1/agent/service/", "/v1/agent/maintenance", "/v1/agent/force-leave/"],
            },
        ];

    private async ValueTask SubmitAsync(ApiExchange exchange)
    {
        if (await AgentRequests.DecodeBodyAsync<AgentCommand>(exchange, settings) is not { } command)
        {
            return;
        }

        if (command.Fault() is { } fault)
        {
            await exchange.RespondBadRequestAsync(fault);
            return;
        }

        var request = new AgentCommandRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Command = command,
        };
        var result = await agent.Server.CallAsync(AgentCommandMethods.Submit, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }
}
