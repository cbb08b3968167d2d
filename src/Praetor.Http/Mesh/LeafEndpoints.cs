using System.Globalization;
using Praetor.Agent.Leaves;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Mesh;

/// <summary>
/// Serves <c>/v1/agent/connect/ca/leaf/</c>, which returns a service's leaf certificate and key for the local
/// datacenter.
/// </summary>
internal sealed class LeafEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [new("GET /v1/agent/connect/ca/leaf/", Scope.Namespace, "index wait", LeafAsync)];

    private async ValueTask LeafAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var query = new LeafQuery
        {
            Service = exchange.PathRestText(),
            Token = options.Token,
            Index = options.MinIndex,
            Wait = options.WaitMax,
        };
        var reply = await agent.Agent.Leaves.ReadAsync(query, exchange.Aborted);
        if (!reply.Result.TryGet(out var leaf, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        MetaHeaders.SetCache(exchange.Headers, reply);
        exchange.Headers["X-Consul-Index"] = leaf.ModifyIndex.ToString(CultureInfo.InvariantCulture);
        await exchange.RespondWithJsonAsync(leaf);
    }
}
