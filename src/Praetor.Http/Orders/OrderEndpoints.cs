using Praetor.Acl.Authorizer;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Orders;

namespace Praetor.Http.Orders;

/// <summary>Changes the registrations of any agent: <c>/v1/praetor/order</c>, which Consul does not have.</summary>
internal sealed class OrderEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new Route(
                "/v1/praetor/order",
                ["PUT"],
                LargeBodies.Guard(agent, SubmitAsync, AclAccess.Write, AclResource.Node, AclResource.Service)
            ),
        ];

    private async ValueTask SubmitAsync(ApiExchange exchange)
    {
        if (await AgentRequests.DecodeBodyAsync<Order>(exchange, settings) is not { } order)
        {
            return;
        }

        if (order.Fault() is { } fault)
        {
            await exchange.AnswerBadRequestAsync(fault);
            return;
        }

        var request = new OrderRequest
        {
            Datacenter = ReadOptions.DatacenterOf(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Order = order,
        };
        var result = await agent.Server.CallAsync(OrderMethods.Submit, request, exchange.Aborted);
        await (result.Error is { } error ? exchange.AnswerErrorAsync(error) : exchange.AnswerJsonAsync(true));
    }
}
