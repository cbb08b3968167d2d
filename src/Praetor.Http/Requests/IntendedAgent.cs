using Microsoft.AspNetCore.Http;
using Praetor.Http.Routing;

namespace Praetor.Http.Requests;

/// <summary>
/// Rejects a request whose <c>praetor-agent=datacenter/node</c> names another agent. Behind a load balancer, a web UI
/// request can reach a different agent than the one that served the page.
/// </summary>
internal static class IntendedAgent
{
    public static ApiHandler Only(ApiAgent agent, ApiHandler response) =>
        exchange =>
            exchange.Query.Get("praetor-agent") is { Length: > 0 } intended
            && intended != $"{agent.Datacenter}/{agent.NodeName}"
                ? exchange.RespondWithTextAsync(
                    StatusCodes.Status409Conflict,
                    $"Nothing was changed: the request for {intended} reached another agent. Use that agent's own address."
                )
                : response(exchange);
}
