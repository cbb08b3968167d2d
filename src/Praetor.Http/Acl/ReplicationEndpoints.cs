using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary><c>/v1/acl/replication</c>. It needs no token, so that a health check can ask it.</summary>
internal sealed class ReplicationEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes => [new("GET /v1/acl/replication", Scope.Global, "dc", StatusAsync)];

    private async ValueTask StatusAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var request = new DCSpecificRequest { Datacenter = options.Datacenter };
        var result = await agent.Server.CallAsync(AclMethods.ReplicationStatus, request, exchange.Aborted);
        await (
            result.TryGet(out var status, out var error)
                ? exchange.RespondWithJsonAsync(status)
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
